export async function trySmallMember() {
  return [];
}
