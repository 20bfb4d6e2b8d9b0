// The members of a group, as a matrix of their assignments and as a table. Both show the same page of members.
import {html, nothing} from './lib/lit-html/lit-html.js';
import {NONE, ago, host, name, printable, ranges, withShortThreads} from './format.js';
import {Matrix, holdings} from './matrix.js';
import {Pager, badge, checkbox, fold, note, swatch, table} from './parts.js';

/** The epoch of a static member that has left for a while. */
const AWAY = -2;
const NATURAL = new Intl.Collator('en', {numeric: true});
const NOTHING_ASSIGNED = {partitions: [], active: [], standby: [], warmup: []};
/** Neighbours differ most. All are light, so that dark text can stand on them in both themes. */
const HUES = [250, 65, 150, 340, 195, 100, 300, 25];
const SHADES = ['0.76 0.13', '0.89 0.07', '0.66 0.11'];

export class Members {
  #group;
  #all = [];
  #byId = new Map();
  /** The number of each member's colour, which it keeps while others come and go. */
  #colours = new Map();
  #text = '';
  #onlyMoving = false;
  #pager;
  #matrix;

  constructor(draw) {
    this.#pager = new Pager('members', 12, draw);
    this.#matrix = new Matrix(draw);
  }

  /** @param group undefined if it is gone */
  update(group) {
    const members = group?.members ?? [];
    const namesakes = Map.groupBy(members, calledBy);
    this.#group = group;
    this.#all = members
      .map(member => withAssignments(member, group))
      .map(member => ({
        ...member,
        label: calledBy(member) + (namesakes.get(calledBy(member)).length > 1 ? ` (${member.memberId.slice(0, 6)})` : ''),
        moving: JSON.stringify(member.current) !== JSON.stringify(member.target),
      }))
      .sort((a, b) => NATURAL.compare(a.label, b.label));
    this.#byId = new Map(this.#all.map(member => [member.memberId, member]));
    this.#paint();
  }

  #paint() {
    this.#colours = new Map([...this.#colours].filter(([memberId]) => this.#byId.has(memberId)));
    const taken = new Set(this.#colours.values());
    let free = 0;
    for (const member of this.#all) {
      while (taken.has(free)) free++;
      if (!this.#colours.has(member.memberId)) this.#colours.set(member.memberId, free++);
      member.colour = colour(this.#colours.get(member.memberId));
    }
  }

  /** Ordered by label. Each has a label and a colour. */
  all() {
    return this.#all;
  }

  find(memberId) {
    return this.#byId.get(memberId);
  }

  /** What people know a member by; its id once it has gone. */
  label(memberId) {
    return this.#byId.get(memberId)?.label ?? memberId;
  }

  moving() {
    return this.#all.filter(member => member.moving).length;
  }

  template() {
    if (!this.#all.length) return fold('members', 'Members and assignment', note('The group has no members.'));
    const matching = this.#all.filter(member => this.#matches(member));
    const shown = this.#pager.slice(matching);
    return fold('members', 'Members and assignment', shown.length ? html`
      ${this.#matrix.template(shown, this.#group.type === 'GROUP_TYPE_STREAMS')}
      ${table('Members', ['Member', 'Host', '#Epoch', '#Heartbeat', 'Current', 'Target'], shown.map(member => this.#row(member)))}` : note('No member matches.'), html`
      ${checkbox('Only those that move', this.#onlyMoving, value => this.#filter(this.#text, value))}
      <input type="search" aria-label="Find members" placeholder="Id, client or host…" .defaultValue=${this.#text}
        @input=${event => this.#filter(event.target.value, this.#onlyMoving)}>
      ${this.#pager.controls(matching.length)}`);
  }

  #filter(text, onlyMoving) {
    this.#text = text;
    this.#onlyMoving = onlyMoving;
    this.#pager.rewind();
  }

  #matches(member) {
    const text = this.#text.toLowerCase();
    return (member.moving || !this.#onlyMoving)
      && [member.label, member.memberId, member.clientId, member.clientHost].some(each => each.toLowerCase().includes(text));
  }

  #epoch(member) {
    if (this.#group.type === 'GROUP_TYPE_CLASSIC') return NONE;
    return member.memberEpoch === AWAY ? badge('Away', 'warn') : member.memberEpoch;
  }

  #row(member) {
    const lastHeartbeat = member.lastHeartbeatAtMillis;
    return html`
      <tr>
        <th scope="row" class="wrap" title=${printable(member.clientId)}>${swatch(member)}${name(member.label)}
          ${member.instanceId === undefined ? nothing : badge('Static')}
          <div class="id muted small">${name(member.memberId)}</div></th>
        <td><span class="id">${host(member.clientHost)}</span>
          ${member.rackId ? html`<div class="muted small">rack ${name(member.rackId, 30)}</div>` : nothing}</td>
        <td class="number">${this.#epoch(member)}</td>
        <td class="number">${lastHeartbeat ? ago(lastHeartbeat, this.#group.observedAtMillis) : NONE}</td>
        <td class="wrap">${listed(member.current)}</td>
        <td class="wrap">${member.moving ? listed(member.target) : html`<span class="muted">the same</span>`}</td>
      </tr>`;
  }
}

/** The brokers do not say what a classic member will get. */
function withAssignments(member, group) {
  const current = member.current ?? NOTHING_ASSIGNED;
  return {...member, current, target: group.type === 'GROUP_TYPE_CLASSIC' ? current : member.target ?? NOTHING_ASSIGNED};
}

const colour = index => `oklch(${SHADES[Math.floor(index / HUES.length) % SHADES.length]} ${HUES[index % HUES.length]})`;

const calledBy = member => member.instanceId || withShortThreads(member.clientId) || member.memberId;

function listed(assignment) {
  const byRole = Map.groupBy(holdings(assignment), each => each.role);
  const lines = [...byRole].flatMap(([role, some]) => role === 'partition'
    ? some.map(({source, partitions}) => `${source} ${ranges(partitions)}`)
    : `${role} ${some.sort((a, b) => NATURAL.compare(a.source, b.source)).map(each => ranges(each.partitions, `${each.source}_`)).join(', ')}`);
  return lines.length ? html`<span class="id">${printable(lines.join('; '), 300)}</span>` : NONE;
}
