/** The result of looking up a path: its routes by method, and the raw path parameters. */
export interface FoundPath<Route> {
  readonly routes: ReadonlyMap<string, Route>;
  /** Parameter names and values in alternation. The values are still percent-encoded. */
  readonly values: readonly string[];
}

interface RouteNode<Route> {
  readonly fixed: Map<string, RouteNode<Route>>;
  /** Set if the next path segment is a parameter: the parameter's name, and the subtree of routes after it. */
  value: { readonly name: string; readonly node: RouteNode<Route> } | undefined;
  readonly routes: Map<string, Route>;
}

/** Creates a function that finds routes by path. A route's path has its parameters in braces, as in `/v1/members/{id}`. */
export function routeTable<Route extends { readonly method: string; readonly path: string }>(
  routes: readonly Route[],
): (path: string) => FoundPath<Route> | undefined {
  const root = newNode<Route>();
  for (const route of routes) route.path.split('/').reduce(child, root).routes.set(route.method, route);
  return (path) => {
    let node = root;
    const values: string[] = [];
    for (const part of path.split('/')) {
      const fixed = node.fixed.get(part);
      if (fixed !== undefined) node = fixed;
      else if (node.value === undefined || part === '') return undefined;
      else {
        values.push(node.value.name, part);
        node = node.value.node;
      }
    }
    return node.routes.size === 0 ? undefined : { routes: node.routes, values };
  };
}

function newNode<Route>(): RouteNode<Route> {
  return { fixed: new Map(), value: undefined, routes: new Map() };
}

function child<Route>(node: RouteNode<Route>, part: string): RouteNode<Route> {
  if (part.startsWith('{')) return (node.value ??= { name: part.slice(1, -1), node: newNode() }).node;
  const present = node.fixed.get(part) ?? newNode();
  node.fixed.set(part, present);
  return present;
}
