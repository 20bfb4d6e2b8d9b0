// Places a graph's nodes and routes its edges. dagre is no ES module, so index.html loads it as a global.

const MARGIN = 8;
const MAX_STORES_SHOWN = 5;
const SUBTOPOLOGY = {width: 204, height: 70, storeHeight: 18};
const TOPIC = {width: 176, height: 44};

/** Changed stores come first. If not all fit, the last row counts the others. */
export function storeRows(stores) {
  const sorted = stores.toSorted((a, b) => !a.change - !b.change);
  const shown = sorted.length > MAX_STORES_SHOWN ? MAX_STORES_SHOWN - 1 : sorted.length;
  return {shown: sorted.slice(0, shown), hidden: sorted.slice(shown)};
}

/** Lays a connected graph out from left to right if it then fits the width, and else in the narrower direction. */
export function layout(graph, width) {
  const across = inDirection(graph, 'LR');
  if (across.width <= width) return across;
  const down = inDirection(graph, 'TB');
  return down.width < across.width ? down : across;
}

/** dagre keeps nodes in plain objects, so it gets numbers in place of names that clients choose. */
function inDirection({nodes, edges}, rankdir) {
  const ids = new Map(nodes.map((node, i) => [node.key, `n${i}`]));
  const graph = new globalThis.dagre.graphlib.Graph();
  graph.setGraph({rankdir, nodesep: 16, edgesep: 12, ranksep: rankdir === 'LR' ? 36 : 28, marginx: MARGIN, marginy: MARGIN});
  nodes.forEach(node => graph.setNode(ids.get(node.key), size(node)));
  edges.forEach(edge => graph.setEdge(ids.get(edge.from), ids.get(edge.to), {}));
  globalThis.dagre.layout(graph);
  return {
    width: Math.ceil(graph.graph().width),
    height: Math.ceil(graph.graph().height),
    nodes: nodes.map(node => {
      const {x, y, width, height} = graph.node(ids.get(node.key));
      return {...node, left: x - width / 2, top: y - height / 2, width, height};
    }),
    edges: edges.map(edge => ({...edge, path: path(graph.edge(ids.get(edge.from), ids.get(edge.to)).points)})),
  };
}

function size(node) {
  if (node.kind !== 'subtopology') return {...TOPIC};
  return {width: SUBTOPOLOGY.width, height: SUBTOPOLOGY.height + SUBTOPOLOGY.storeHeight * Math.min(MAX_STORES_SHOWN, node.stores.length)};
}

/** An SVG path through the first and last point, which rounds the corners at the others. */
function path(points) {
  const at = ({x, y}) => `${x.toFixed(1)} ${y.toFixed(1)}`;
  const between = (a, b) => ({x: (a.x + b.x) / 2, y: (a.y + b.y) / 2});
  const bends = points.slice(1, -1).map((point, i) =>
    `L ${at(between(points[i], point))} Q ${at(point)} ${at(between(point, points[i + 2]))}`);
  return [`M ${at(points[0])}`, ...bends, `L ${at(points.at(-1))}`].join(' ');
}
