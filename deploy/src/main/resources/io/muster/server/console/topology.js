// The topology of a Streams group as a graph, with lag and owners, and the difference between two of its versions.
import {html, nothing, svg} from './lib/lit-html/lit-html.js';
import {compact, count, name, number, printable, sum, words} from './format.js';
import {Query} from './live.js';
import {badge, checkbox, fold, note, warning} from './parts.js';
import {layout, storeRows} from './topology-layout.js';
import {components, graphOf} from './topology-model.js';

/** The layout runs on the page's thread. */
const MAX_NODES = 400;
const MAX_OWNERS_SHOWN = 24;
/** Longer names lose their middle, because related ones differ at the end. */
const MAX_LABEL_LENGTH = 24;
/** A refused version changes nothing that the group's watch shows. */
const EVERY_MILLIS = 4_000;
const CARD_MARGINS = 84;
const MIN_ZOOM = 0.4;
const KINDS = {source: 'Topic', pattern: 'Pattern', repartition: 'Repartition'};
const CHANGE_TONES = {added: 'good', removed: 'bad', changed: 'warn'};
const SIGNS = {added: '+', removed: '−', '': '▪'};
const VERDICTS = {VERDICT_COMPATIBLE: ['Compatible', 'good'], VERDICT_NEEDS_APPROVAL: ['Needs approval', 'bad'], VERDICT_CANNOT_RUN: ['Cannot run', 'bad']};

export class Topology {
  #groupId;
  #draw;
  #asked = {epochs: '', atMillis: 0};
  /** The numbers that were chosen; without a choice, the current version and no comparison. */
  #chosen = {shown: undefined, base: undefined};
  #fitted = true;
  #laidOut = {key: '', parts: []};

  constructor(groupId, draw) {
    this.#groupId = groupId;
    this.#draw = draw;
    this.query = new Query('api/topology', undefined, draw);
    this.difference = new Query('api/topology', undefined, draw);
  }

  /** The node asks the brokers for the internal topics' configs, so this does not follow every change of the group. */
  update(group) {
    if (group?.type !== 'GROUP_TYPE_STREAMS' || group.migration) return;
    const epochs = `${group.groupEpoch} ${group.topologyEpoch}`;
    if (epochs === this.#asked.epochs && performance.now() - this.#asked.atMillis < EVERY_MILLIS) return;
    this.#asked = {epochs, atMillis: performance.now()};
    this.query.refresh({group: this.#groupId});
  }

  /** @param lags the known lag by topic */
  template(group, members, lags) {
    if (group.type !== 'GROUP_TYPE_STREAMS' || group.migration) return nothing;
    const {value: topology, error} = this.query;
    if (error) return fold('topology', 'Topology', warning(`The topology is not known: ${error}`));
    if (!topology) return fold('topology', 'Topology', note('Looking…'));
    const find = wanted => topology.versions.find(each => each.version === wanted);
    const shown = find(this.#chosen.shown) ?? find(topology.currentVersion) ?? topology.versions.at(-1);
    if (!shown) return fold('topology', 'Topology', note('The group has no topology until a member joins.'));
    const base = this.#chosen.base === shown.version ? undefined : find(this.#chosen.base);
    const running = !base && shown.members.length ? new Running(group, shown, members, lags) : undefined;
    return fold('topology', 'Topology', html`
      ${base ? this.#comparison(base, shown) : nothing}
      ${this.#graph(shown, base, running)}
      ${topology.drift.map(each => warning(`${each.topic} has ${each.config}=${each.actual}, and the topology wants ${each.wanted}.`))}
      ${topology.gaps.map(gap => note(printable(gap)))}
      <p class="note muted small">Members do not report the topics that they write results to, or stores without a changelog.</p>`,
    [this.#fitControl(), this.#controls(topology, shown, base)]);
  }

  /** Comes after #graph(). */
  #fitControl() {
    if (!this.#laidOut.parts?.some(part => part.width > availableWidth())) return nothing;
    return checkbox('Fit to the page', this.#fitted, fitted => {
      this.#fitted = fitted;
      this.#draw();
    });
  }

  #controls(topology, shown, base) {
    if (topology.versions.length === 1) return html`<span class="muted">${describe(shown)}</span>`;
    const options = (versions, selected) => versions.map(each =>
      html`<option value=${each.version} .selected=${each === selected}>${describe(each)}</option>`);
    const chosen = event => event.target.value === '' ? undefined : Number(event.target.value);
    return html`
      <select aria-label="Version" @change=${event => this.#choose(chosen(event), base?.version)}>${options(topology.versions, shown)}</select>
      <label>compared with
        <select aria-label="Compared with" @change=${event => this.#choose(shown.version, chosen(event))}>
          <option value="" .selected=${!base}>No other</option>${options(topology.versions.filter(each => each !== shown), base)}
        </select></label>`;
  }

  #choose(shown, base) {
    this.#chosen = {shown, base};
    if (base !== undefined && base !== shown) this.difference.restart({group: this.#groupId, from: base, to: shown});
    this.#draw();
  }

  #comparison(base, shown) {
    if (this.difference.error) return warning(`The versions cannot be compared: ${this.difference.error}`);
    const difference = this.difference.value?.differences.find(each => each.fromVersion === base.version && each.toVersion === shown.version);
    if (!difference) return note('Comparing…');
    return html`
      <div id="difference" class="note">
        <p>From version ${base.version} to ${shown.version}: ${difference.verdict in VERDICTS ? badge(...VERDICTS[difference.verdict]) : nothing}</p>
        <ul>
          ${[...difference.losses, ...difference.obstacles].map(each => html`<li class="warning">${printable(each)}</li>`)}
          ${[...difference.changes, ...difference.costs].map(each => html`<li>${printable(each)}</li>`)}
        </ul>
      </div>`;
  }

  #graph(shown, base, running) {
    const width = availableWidth();
    const key = JSON.stringify([width, shown.subtopologies, base?.subtopologies]);
    if (key !== this.#laidOut.key) {
      const graph = graphOf(this.#groupId, shown, base);
      this.#laidOut = {key, parts: graph.nodes.length > MAX_NODES ? undefined : components(graph).map(part => layout(part, width))};
    }
    if (!this.#laidOut.parts) {
      return note(`The graph has more than ${MAX_NODES} topics and subtopologies, and is not drawn. muster groups topology lists them.`);
    }
    return html`
      <div class="scroll graphs" role="group" tabindex="0" aria-label="Topology">
        <svg class="unseen" aria-hidden="true"><defs>${['', 'added', 'removed'].map(change => svg`
          <marker id="arrow-${change}" class=${CHANGE_TONES[change] ?? nothing} viewBox="0 0 8 8" refX="8" refY="4" markerWidth="8" markerHeight="8"
            markerUnits="userSpaceOnUse" orient="auto"><path d="M 0 0 L 8 4 L 0 8 z"></path></marker>`)}</defs></svg>
        ${this.#laidOut.parts.map(part => drawing(part, running, this.#fitted ? Math.min(1, width / part.width) : 1))}
      </div>`;
  }
}

/** Who runs the subtopologies of one version, and how far behind each is. */
class Running {
  #owners = new Map();
  #topics;
  #named;
  #lags;

  constructor(group, version, members, lags) {
    const threads = new Set(version.members.map(member => member.memberId));
    for (const member of members.all().filter(each => threads.has(each.memberId))) {
      for (const {subtopologyId, partitions} of member.current.active) {
        if (!this.#owners.has(subtopologyId)) this.#owners.set(subtopologyId, []);
        this.#owners.get(subtopologyId).push({member, tasks: partitions.length});
      }
    }
    this.#named = new Map(version.subtopologies.map(each => [each.subtopologyId, [...each.sourceTopics, ...each.repartitionSourceTopics]]));
    // Only the group knows which topics match a pattern, and only for its current version.
    this.#topics = version.version === group.topologyEpoch ? new Map(group.subtopologies.map(each => [each.subtopologyId, each.sourceTopics])) : new Map();
    this.#lags = lags;
  }

  owners(subtopologyId) {
    return this.#owners.get(subtopologyId) ?? [];
  }

  /** Undefined if it is not known. */
  lag(node) {
    if (node.kind === 'pattern') return undefined;
    const topics = node.kind === 'subtopology' ? this.#topics.get(node.id) ?? this.#named.get(node.id) : [node.id];
    return topics.some(topic => this.#lags.has(topic)) ? sum(topics, topic => this.#lags.get(topic)) : undefined;
  }
}

const availableWidth = () => document.getElementById('page').clientWidth - CARD_MARGINS;

function describe(version) {
  const state = words(version.state.replace('STATE_', '')).toLowerCase();
  return `Version ${version.version} (${state}${version.approved ? ', approved' : ''}, ${count(version.members.length, 'thread')})`;
}

/** The nodes are a list, and each subtopology names its edges for screen readers. */
function drawing(part, running, zoom) {
  const labels = new Map(part.nodes.map(node => [node.key, printable(node.label, 120)]));
  const ends = (node, near, far) => part.edges.filter(edge => edge[near] === node.key)
    .map(edge => labels.get(edge[far]) + (edge.change ? ` (${edge.change})` : '')).join(', ');
  return html`
    <div class="graph" .style=${`width: ${part.width}px; height: ${part.height}px; zoom: ${Math.max(MIN_ZOOM, zoom)}`}>
      <svg width=${part.width} height=${part.height} aria-hidden="true">${part.edges.map(edge => svg`
        <path class="edge ${edge.change} ${CHANGE_TONES[edge.change] ?? ''}" d=${edge.path} marker-end="url(#arrow-${edge.change})"></path>`)}</svg>
      <ul>${part.nodes.map(node => html`
        <li class="node ${node.kind} ${node.change} ${CHANGE_TONES[node.change] ?? ''}"
          .style=${`left: ${node.left}px; top: ${node.top}px; width: ${node.width}px; height: ${node.height}px`}>
          ${node.kind === 'subtopology' ? subtopology(node, running, ends(node, 'to', 'from'), ends(node, 'from', 'to')) : topic(node, running)}
        </li>`)}</ul>
    </div>`;
}

function remark(node, running) {
  if (node.change) return html`<span class="change">${words(node.change.toUpperCase())}</span>`;
  const lag = running?.lag(node);
  return lag === undefined ? nothing : html`<span class=${lag ? 'behind' : 'muted'} title="${number(lag)} records">lag ${compact(lag)}</span>`;
}

const topic = (node, running) => html`
  <div class="line" title=${printable(node.id)}>${printable(node.label, MAX_LABEL_LENGTH)}</div>
  <div class="split"><span class="muted">${KINDS[node.kind]}</span> ${remark(node, running)}</div>`;

function subtopology(node, running, reads, writes) {
  const {shown, hidden} = storeRows(node.stores);
  return html`
    <div class="split"><strong class="line">Subtopology ${name(node.id, 20)}</strong> ${remark(node, running)}</div>
    <span class="unseen">Reads ${reads || 'nothing'}.${writes ? ` Writes ${writes}.` : ''}</span>
    ${running ? owners(running.owners(node.id)) : html`<div class="muted">${node.stores.length ? count(node.stores.length, 'store') : 'No store'}</div>`}
    ${shown.map(store => html`
      <div class="line store ${store.change} ${CHANGE_TONES[store.change] ?? ''}" title="Store with the changelog ${printable(store.topic)}">
        <span aria-hidden="true">${SIGNS[store.change]}</span><span class="unseen">${store.change} store</span> ${printable(store.label, MAX_LABEL_LENGTH)}</div>`)}
    ${hidden.length ? html`
      <div class="line muted" title=${printable(hidden.map(store => store.label).join(', '))}>and ${number(hidden.length)} more stores</div>` : nothing}`;
}

function owners(all) {
  if (!all.length) return html`<div class="warning">No task has an owner</div>`;
  const rest = sum(all.slice(MAX_OWNERS_SHOWN), each => each.tasks);
  return html`
    <div class="line muted">${count(sum(all, each => each.tasks), 'task')} on ${all.length === 1 ? printable(all[0].member.label, 120) : `${number(all.length)} threads`}</div>
    <div class="shares" aria-hidden="true">
      ${all.slice(0, MAX_OWNERS_SHOWN).map(({member, tasks}) => html`
        <span title="${printable(member.label, 120)}: ${count(tasks, 'task')}" .style=${`flex: ${tasks}; background: ${member.colour}`}></span>`)}
      ${rest ? html`<span .style=${`flex: ${rest}`}></span>` : nothing}
    </div>`;
}
