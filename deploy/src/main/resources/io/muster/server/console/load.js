// Each member's load against its capacity, and what assignment by load does or would do. It comes with the lag.
import {html, nothing} from './lib/lit-html/lit-html.js';
import {NONE, count, name, number, prose} from './format.js';
import {Pager, badge, fold, note, swatch, table} from './parts.js';

const STATES = {STATE_KEEPS_UP: ['Keeps up', 'good'], STATE_BEHIND: ['Behind', 'warn'], STATE_OVERLOADED: ['Overloaded', 'bad'], STATE_STUCK: ['Stuck', 'bad']};

export class Load {
  #pagers;

  constructor(draw) {
    this.#pagers = {members: new Pager('bars', 10, draw), moves: new Pager('moves', 5, draw)};
  }

  /** @param load undefined if the leader has none. If it has advice, the explanation says it */
  template(load, group, members) {
    if (!load) return fold('load', 'Load', note('The load is not known. The group has not been sampled yet, or its leader has health.enabled off or lacks the heap.'));
    const who = memberId => html`${swatch(members.find(memberId))}${name(members.label(memberId), 40)}`;
    const streams = group.type === 'GROUP_TYPE_STREAMS' && !group.migration;
    return fold('load', 'Load', html`
      ${load.advice ? nothing : html`<p class="summary">${prose(load.text)}</p>`}
      ${note(needed(load, streams ? 'thread' : 'member'))}
      ${load.members.length ? this.#members(load, members, who) : nothing}
      ${load.omittedMembers ? note(`Not listed: ${count(load.omittedMembers, 'less busy member')}.`) : nothing}
      ${load.moves.length ? this.#moves(load.moves, streams ? 'Task' : 'Partition', who) : nothing}`,
    load.balancing ? badge('Assigned by load', 'info') : badge('Advice only'));
  }

  #members(load, members, who) {
    const moving = new Set(load.moves.flatMap(move => [move.fromMemberId, move.toMemberId]));
    const places = new Map(members.all().map((member, place) => [member.memberId, place]));
    // Rates change with each sample, so rows that were sorted by them would not hold still.
    const rank = each => ['STATE_OVERLOADED', 'STATE_STUCK'].includes(each.state) ? 0 : moving.has(each.memberId) ? 1 : 2;
    const sorted = load.members.toSorted((a, b) => rank(a) - rank(b) || (places.get(a.memberId) ?? 0) - (places.get(b.memberId) ?? 0));
    const scale = sorted.reduce((most, each) => Math.max(most, each.rate, each.rateAfter, each.capacity ?? each.handled), 0) || 1;
    const rows = this.#pagers.members.slice(sorted).map(each => html`
      <tr>
        <th scope="row" class="wrap">${who(each.memberId)} ${each.state in STATES ? badge(...STATES[each.state]) : nothing}</th>
        <td class="gauges">${gauge(each, scale, moving.has(each.memberId))}</td>
        <td class="number">${rate(each.rate)}</td>
        <td class="number">${capacity(each)}</td>
        <td class="number">${each.capacity ? `${number(Math.round(100 * each.rate / each.capacity))}%` : NONE}</td>
        <td class="number">${moving.has(each.memberId) ? rate(each.rateAfter) : NONE}</td>
        <td class="number">${number(each.backlog)}</td>
      </tr>`);
    return html`
      ${table('Load by member', ['Member', 'Offsets per second', '#Rate', '#Capacity', '#Busy', '#After moves', '#Backlog'], rows)}
      <div class="below">${LEGEND}${this.#pagers.members.controls(sorted.length)}</div>`;
  }

  #moves(moves, unit, who) {
    return html`
      ${table('Next moves', [`${unit} to move`, 'From', 'To'], this.#pagers.moves.slice(moves).map(move => html`
        <tr><th scope="row" class="wrap">${name(move.name)}</th><td>${who(move.fromMemberId)}</td><td>${who(move.toMemberId)}</td></tr>`))}
      ${this.#pagers.moves.controls(moves.length)}`;
  }
}

const LEGEND = html`
  <div class="legend small muted" aria-hidden="true">
    <span><span class="gauge sample"><span class="rate"></span></span>Rate</span>
    <span><span class="gauge sample bad"><span class="rate"></span></span>Overloaded</span>
    <span><span class="gauge sample"><span class="capacity"></span></span>Capacity</span>
    <span><span class="gauge sample"><span class="capacity least"></span></span>At least this capacity</span>
    <span><span class="gauge sample"><span class="after"></span></span>Rate after the moves</span>
  </div>`;

function needed({membersNeeded, capacityKnown, members, omittedMembers = 0}, noun) {
  if (capacityKnown) return `Assigned by load, the group needs ${count(membersNeeded, noun)}.`;
  const unknown = `The number of ${noun}s needed is not known yet, because a capacity shows only while there is a backlog.`;
  if (membersNeeded === undefined) return unknown;
  return membersNeeded === members.length + omittedMembers
    ? `${unknown} An autoscaler is told to keep the present size.`
    : `${unknown} An autoscaler is told to try ${count(membersNeeded, noun)}, which is a trial and not a measurement.`;
}

const rate = value => number(value < 10 ? Math.round(10 * value) / 10 : Math.round(value));

function capacity(member) {
  if (member.capacity !== undefined) return rate(member.capacity);
  return member.handled > 0 ? `≥ ${rate(member.handled)}` : NONE;
}

/** All bars have one scale. The cells beside them say the same to screen readers. */
function gauge(member, scale, moves) {
  const part = (kind, value) => value > 0 ? html`<span class=${kind} .style=${`width: ${100 * value / scale}%`}></span>` : nothing;
  return html`
    <span class="gauge ${member.state === 'STATE_OVERLOADED' ? 'bad' : ''}" aria-hidden="true">
      ${part('rate', member.rate)}
      ${member.capacity === undefined ? part('capacity least', member.handled) : part('capacity', member.capacity)}
      ${moves ? part('after', member.rateAfter) : nothing}
    </span>`;
}
