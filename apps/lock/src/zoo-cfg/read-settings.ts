import { readTextFile } from '@quorate/server/service';
import properties from 'dot-properties';

/** One of ZooKeeper's settings. */
export interface Setting {
  /** The key, without the prefix `zookeeper.` that it has as a Java system property. */
  readonly key: string;
  readonly value: string;
  /** Where the setting came from, for messages, such as `tickTime in zoo.cfg line 3`. */
  readonly origin: string;
  /** True if only running a script would tell the value. */
  readonly isUncertain?: boolean;
}

/** Reads the settings in a Java properties file. Returns an error message if the file cannot be read. */
export function readProperties(path: string): readonly Setting[] | string {
  const file = readTextFile(path, { fallback: 'latin1' });
  if ('bad' in file) return `${path} ${file.bad}`;
  let line = 1;
  let counted = 0;
  return properties.parseLines(file.text, true).flatMap((node) => {
    if (!(node instanceof properties.Pair)) return [];
    for (; counted < node.range[0]; counted++) if (file.text[counted] === '\n') line += 1;
    return [settingOf(node.key, node.value, `${path} line ${line}`)];
  });
}

/** Creates a setting from a key as it is written in `source`. */
export function settingOf(name: string, value: string, source: string): Setting {
  const key = name.trim();
  return { key: key.replace(/^zookeeper\./u, ''), value: value.trim(), origin: `${key} in ${source}` };
}
