// A Streams topology as nodes and edges, or two versions of it as one graph.

/**
 * The graph of a version. With a base version, the graph of both, in which each node, edge and store has a change: added, removed or none.
 * Subtopologies are matched by id, as the tasks' state directories are.
 */
export function graphOf(groupId, version, base) {
  const after = parts(groupId, version);
  const before = base ? parts(groupId, base) : after;
  const edges = merge(before.edges, after.edges);
  const stores = Map.groupBy(merge(before.stores, after.stores), store => store.subtopology);
  const rewired = new Set(edges.filter(edge => edge.change).flatMap(edge => [edge.from, edge.to]));
  const nodes = merge(before.nodes, after.nodes).map(node => {
    if (node.kind !== 'subtopology') return node;
    const own = stores.get(node.key) ?? [];
    const changed = rewired.has(node.key) || own.some(store => store.change);
    return {...node, stores: own, change: node.change || (changed ? 'changed' : '')};
  });
  return {nodes, edges};
}

/** The parts of a graph that no edge joins, in the order of their first nodes. */
export function components({nodes, edges}) {
  const members = new Map(nodes.map(node => [node.key, [node.key]]));
  for (const {from, to} of edges) {
    const [one, other] = [members.get(from), members.get(to)];
    if (one === other) continue;
    one.push(...other);
    other.forEach(key => members.set(key, one));
  }
  const edgesOf = Map.groupBy(edges, edge => members.get(edge.from));
  return [...Map.groupBy(nodes, node => members.get(node.key))].map(([keys, some]) => ({nodes: some, edges: edgesOf.get(keys) ?? []}));
}

/**
 * Streams names an internal topic as application.id, name and suffix. The label is the name. Generated names differ only at their ends, so
 * KSTREAM-AGGREGATE-STATE-STORE-0000000011 becomes AGGREGATE-11.
 */
function label(groupId, topic, suffix) {
  const internal = topic.startsWith(`${groupId}-`) && topic.endsWith(suffix) && topic.length > groupId.length + 1 + suffix.length;
  if (!internal) return topic;
  return topic.slice(groupId.length + 1, -suffix.length).replace(/^K(?:STREAM|TABLE)-([A-Z-]+?)(?:-STATE-STORE)?-0+(?=\d)/, '$1-');
}

function parts(groupId, version) {
  const [nodes, edges, stores] = [new Map(), new Map(), new Map()];
  const node = (kind, id, text = id) => {
    const key = `${kind} ${id}`;
    nodes.set(key, {key, kind, id, label: text});
    return key;
  };
  const repartition = topic => node('repartition', topic, label(groupId, topic, '-repartition'));
  const edge = (from, to) => edges.set(JSON.stringify([from, to]), {from, to});
  for (const each of version.subtopologies.toSorted((a, b) => a.subtopologyId.localeCompare(b.subtopologyId, 'en', {numeric: true}))) {
    const subtopology = node('subtopology', each.subtopologyId);
    each.sourceTopics.forEach(topic => edge(node('source', topic), subtopology));
    each.sourceTopicPatterns.forEach(pattern => edge(node('pattern', pattern), subtopology));
    each.repartitionSourceTopics.forEach(topic => edge(repartition(topic), subtopology));
    each.repartitionSinkTopics.forEach(topic => edge(subtopology, repartition(topic)));
    each.changelogTopics.forEach(topic =>
      stores.set(JSON.stringify([subtopology, topic]), {subtopology, topic, label: label(groupId, topic, '-changelog')}));
  }
  return {nodes, edges, stores};
}

function merge(before, after) {
  return [...new Map([...after, ...before])].map(([key, value]) =>
    ({...value, change: !before.has(key) ? 'added' : after.has(key) ? '' : 'removed'}));
}
