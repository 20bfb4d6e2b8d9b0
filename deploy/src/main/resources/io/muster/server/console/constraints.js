// What operators have set on a group: pauses, seeks and drains.
import {html, nothing} from './lib/lit-html/lit-html.js';
import {NONE, ago, duration, name, printable, prose, ranges, time} from './format.js';
import {Pager, badge, card, table} from './parts.js';

const KINDS = {KIND_PAUSE: 'Paused', KIND_SEEK: 'Seeking', KIND_REPAIR: 'Repairing', KIND_DRAIN: 'Draining', KIND_QUARANTINE: 'Quarantined'};

const label = constraint => KINDS[constraint.kind] ?? 'Constrained';

const isPartial = ({kind, scope, except}) => kind === 'KIND_PAUSE' && (!scope.all || scopeText(except) !== '');

/** For the page's heading, where a label speaks of the whole group. */
export const constraintBadges = group =>
  [...new Set(group.constraints.map(each => isPartial(each) ? 'Partly paused' : label(each)))].map(text => badge(text, 'info'));

export class Constraints {
  #pager;

  constructor(draw) {
    this.#pager = new Pager('constraints', 6, draw);
  }

  template({constraints, observedAtMillis}, members) {
    if (!constraints.length) return nothing;
    return card('constraints', 'Set by operators', html`
      ${table('Pauses, seeks and drains', ['Kind', 'What', 'By', 'Since', 'Ends'], this.#pager.slice(constraints).map(each => html`
        <tr>
          <th scope="row">${badge(label(each), 'info')}</th>
          <td class="wrap wide">${what(each, members)}${each.note ? html`<div class="muted small">${printable(each.note)}</div>` : nothing}</td>
          <td>${name(each.setBy, 40)}</td>
          <td>${time(each.sinceMillis)}<div class="muted small">${ago(each.sinceMillis, observedAtMillis)}</div></td>
          <td>${each.untilMillis ? html`${time(each.untilMillis)}<div class="muted small">in ${duration(each.untilMillis - observedAtMillis)}</div>` : NONE}</td>
        </tr>`))}
      ${this.#pager.controls(constraints.length)}`);
  }
}

function what(constraint, members) {
  if (!(constraint.kind in KINDS)) return prose(constraint.summary);
  if (['KIND_DRAIN', 'KIND_QUARANTINE'].includes(constraint.kind)) return printable(constraint.memberIds.map(id => members.label(id)).join(', '), 300);
  const except = scopeText(constraint.except);
  return printable(scopeText(constraint.scope) + (except ? `, except ${except}` : ''), 300);
}

const scopeText = scope => scope.all
  ? 'All partitions'
  : [...scope.topics, ...scope.partitions.map(each => `${each.topic} ${ranges(each.partitions)}`)].join('; ');

/** Returns a function that says whether a pause or a seek holds a topic's partition back. */
export function pauses(group) {
  const held = group.constraints.map(each => [covers(each.scope), covers(each.except)]);
  return (topic, partition) => held.some(([inScope, excepted]) => inScope(topic, partition) && !excepted(topic, partition));
}

function covers(scope) {
  const topics = new Set(scope.topics);
  const numbers = new Map(scope.partitions.map(each => [each.topic, new Set(each.partitions)]));
  return (topic, partition) => scope.all || topics.has(topic) || numbers.get(topic)?.has(partition) === true;
}
