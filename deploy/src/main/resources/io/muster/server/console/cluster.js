// The first page: nodes, shards, claims, and the groups that are not at rest.
import {html, nothing} from './lib/lit-html/lit-html.js';
import {NONE, bytes, count, number, printable, sum, words} from './format.js';
import {UNSETTLED, groupTable} from './groups.js';
import {Query} from './live.js';
import {badge, bar, card, note, table, tile, warning} from './parts.js';

const UNSETTLED_SHOWN = 10;
const DISK_BADGES = {
  STATE_LOW: ['Low', 'warn'], STATE_REFUSING_NEW_GROUPS: ['Refusing new groups', 'bad'], STATE_STOPPING: ['Stopping', 'bad'],
};

export class ClusterPage {
  title = 'Cluster';
  #status;
  #directory;
  #unsettled;

  constructor(draw) {
    this.#unsettled = new Query('api/groups', {states: UNSETTLED}, draw);
    this.#directory = new Query('api/nodes', {}, draw);
    this.queries = [this.#directory, this.#unsettled];
  }

  receive(event, data) {
    if (event !== 'cluster') return;
    this.#status = data.status;
    this.queries.forEach(query => query.refresh());
  }

  announcement() {
    return this.#status ? problems(this.#status).join(' ') || 'The cluster is healthy.' : '';
  }

  template() {
    const status = this.#status;
    if (!status) return html`<h1>Cluster</h1>${note('Asking the nodes…')}`;
    const found = problems(status);
    return html`
      <div class="title"><h1>Cluster</h1>${found.length ? badge('Needs attention', 'bad') : badge('Healthy', 'good')}</div>
      ${found.length ? html`<ul id="problems" class="problems">${found.map(each => html`<li>${printable(each)}</li>`)}</ul>` : nothing}
      ${tiles(status)}
      ${card('nodes', 'Nodes', nodes(status, this.#directory.value?.nodes ?? []))}
      ${card('shards', 'Shards', shards(status))}
      ${card('unsettled', 'Rebalancing or not ready', this.#unsettledGroups(), html`<a href="#/groups">All groups</a>`)}`;
  }

  #unsettledGroups() {
    const {value, error} = this.#unsettled;
    if (error) return warning(`The groups cannot be listed: ${error}`);
    if (!value) return note('Looking…');
    const complete = value.missingShards.length === 0;
    return html`
      ${complete ? nothing : warning(`The groups of shard ${value.missingShards.join(', ')} are missing.`)}
      ${value.groups.length ? groupTable(value.groups.slice(0, UNSETTLED_SHOWN)) : nothing}
      ${complete && !value.groups.length ? note('Every group is stable or empty.') : nothing}
      ${value.groups.length > UNSETTLED_SHOWN ? note(html`<a href="#/groups?states=${UNSETTLED}">There are more.</a>`) : nothing}`;
  }
}

/** Each shard with its leader's view of it. A deposed leader may not know that yet, so the highest term wins. */
function leaders(status) {
  return Array.from({length: status.shards}, (unused, shard) => status.nodes
    .flatMap(node => node.shards.filter(each => each.shard === shard && each.role === 'LEADER').map(state => ({node, state})))
    .sort((a, b) => b.state.term - a.state.term)[0]);
}

function problems(status) {
  const led = leaders(status);
  const failingClaims = sum(led, leader => leader?.state.claims?.inTrouble);
  return [
    ...status.nodes.filter(node => !node.reachable).map(node => `Node ${node.nodeId} is down.`),
    ...status.nodes.filter(node => node.disk?.state in DISK_BADGES)
      .map(node => `Node ${node.nodeId} has only ${bytes(node.disk.freeBytes)} of free disk.`),
    ...led.flatMap((leader, shard) => leader ? [] : [`Shard ${shard} has no leader.`]),
    ...status.nodes.some(node => node.gateways > 0) ? [] : ['No gateway is connected.'],
    ...failingClaims ? [`Claims in trouble: ${number(failingClaims)}.`] : [],
    ...new Set(status.nodes.flatMap(node => node.gatewayTroubles)),
  ];
}

function tiles(status) {
  const up = status.nodes.filter(node => node.reachable).length;
  const led = leaders(status).filter(Boolean);
  const counted = led.length === status.shards && led.every(leader => leader.state.claims);
  const claims = kind => counted ? sum(led, leader => leader.state.claims[kind]) : undefined;
  const levels = led.map(leader => leader.state.featureLevel);
  const readable = Math.min(...status.nodes.filter(node => node.reachable).map(node => node.supportedFeatureLevel));
  return html`
    <dl class="tiles">
      ${tile('Nodes up', `${up} of ${status.nodes.length}`, count(Math.max(...status.nodes.map(node => node.gateways)), 'gateway'),
        up < status.nodes.length ? 'bad' : '')}
      ${tile('Shards with a leader', `${led.length} of ${status.shards}`, `on ${count(new Set(led.map(each => each.node)).size, 'node')}`,
        led.length < status.shards ? 'bad' : '')}
      ${tile('Claims held', number(claims('held')), `${number(claims('waiting'))} waiting, ${number(claims('inTrouble'))} in trouble`,
        claims('inTrouble') ? 'bad' : '')}
      ${tile('Feature level', levels.length ? Math.min(...levels) : NONE, `the nodes support ${readable}`)}
    </dl>`;
}

function nodes(status, listed) {
  const led = leaders(status);
  const titles = ['Node', 'State', 'Membership', 'Admin address', '#Shards led', '#Entries behind', '#Gateways', '#Logs', '#Stores', '#Free disk'];
  return table('Nodes', titles, status.nodes.map(node => html`
    <tr>
      <th scope="row">${node.nodeId}</th>
      <td title=${node.trouble ? printable(node.trouble) : nothing}>${node.reachable ? badge('Up', 'good') : badge('Down', 'bad')}</td>
      <td>${membership(listed.filter(each => each.nodeId === node.nodeId))}</td>
      <td class="id">${node.rpcAddress}</td>
      <td class="number">${led.filter(leader => leader?.node === node).length}</td>
      <td class="number">${node.reachable ? number(sum(node.shards, state => behind(state, led[state.shard]))) : NONE}</td>
      <td class="number">${node.reachable ? node.gateways : NONE}</td>
      ${['logBytes', 'storeBytes'].map(size => html`<td class="number">${node.disk ? bytes(sum(node.shards, each => each[size])) : NONE}</td>`)}
      <td class="number">${node.disk ? disk(node.disk) : NONE}</td>
    </tr>`));
}

/** A node that is being replaced is listed twice. */
const membership = entries => entries.length
  ? entries.map(({state}) => state === 'VOTING' ? words(state) : badge(words(state), 'info'))
  : NONE;

function disk({state, freeBytes, totalBytes}) {
  const diskBadge = DISK_BADGES[state];
  return html`${diskBadge ? badge(...diskBadge) : nothing} ${bytes(freeBytes)}${bar(freeBytes / totalBytes, diskBadge?.[1] ?? 'good')}`;
}

/** The nodes answer at slightly different moments, so a follower can seem to be ahead. */
const behind = (state, leader) => leader && Math.max(0, leader.state.commitIndex - state.appliedIndex);

function shards(status) {
  const titles = ['Shard', 'Leader', '#Term', '#Committed', '#Snapshot', 'Replicas', '#Claims held', '#Waiting', '#In trouble'];
  return table('Shards', titles, leaders(status).map((leader, shard) => html`
    <tr>
      <th scope="row">${shard}</th>
      <td>${leader?.node.nodeId ?? badge('No leader', 'bad')}</td>
      <td class="number">${number(leader?.state.term)}</td>
      <td class="number">${number(leader?.state.commitIndex)}</td>
      <td class="number">${leader?.state.snapshotIndex >= 0 ? number(leader.state.snapshotIndex) : NONE}</td>
      <td><div class="badges">${status.nodes.filter(node => node !== leader?.node).map(node => replica(node, shard, leader))}</div></td>
      ${['held', 'waiting', 'inTrouble'].map(kind => html`<td class="number">${number(leader?.state.claims?.[kind])}</td>`)}
    </tr>`));
}

function replica(node, shard, leader) {
  const state = node.shards.find(each => each.shard === shard);
  if (!state) return badge(`${node.nodeId}: ${node.reachable ? 'no copy' : 'down'}`, 'bad');
  if (state.role !== 'FOLLOWER' || !leader) return badge(`${node.nodeId}: ${words(state.role).toLowerCase()}, term ${state.term}`, 'warn');
  const entries = behind(state, leader);
  return entries ? badge(`${node.nodeId}: ${number(entries)} behind`, 'info') : badge(`${node.nodeId}: in sync`, 'good');
}
