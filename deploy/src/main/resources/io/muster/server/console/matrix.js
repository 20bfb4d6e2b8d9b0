// Members by partitions or tasks. Each cell has two halves: the current assignment on the left, the target on the right.
import {html, nothing} from './lib/lit-html/lit-html.js';
import {name} from './format.js';
import {Pager, note} from './parts.js';

const COLUMNS = 24;
const SIGNS = {partition: '●', active: 'A', standby: 'S', warmup: 'W'};
const NATURAL = new Intl.Collator('en', {numeric: true});

/** An assignment as one list. The source is a topic or a subtopology. */
export const holdings = assignment => [
  ...assignment.partitions.map(each => ({source: each.topic, role: 'partition', partitions: each.partitions})),
  ...['active', 'standby', 'warmup'].flatMap(role =>
    assignment[role].map(each => ({source: each.subtopologyId, role, partitions: each.partitions}))),
];

export class Matrix {
  #pager;

  constructor(draw) {
    this.#pager = new Pager('columns', COLUMNS, draw);
  }

  /**
   * Has columns only for what these members have or will have. If those do not fit, it shows the ones that move, and only the members that
   * they concern: an empty row would look like an idle member.
   */
  template(members, streams) {
    const byKey = new Map();
    const everyRow = members.map(member => ({member, current: roles(member.current, byKey), target: roles(member.target, byKey)}));
    const whole = byKey.size <= COLUMNS;
    const all = [...byKey.values()]
      .filter(({key}) => whole || everyRow.some(row => row.current.get(key) !== row.target.get(key)))
      .sort((a, b) => a.source === b.source ? a.partition - b.partition : NATURAL.compare(a.source, b.source));
    if (!all.length) return whole ? note('These members have nothing assigned.') : nothing;
    const columns = this.#pager.slice(all);
    const rows = everyRow.filter(row => whole || columns.some(({key}) => row.current.has(key) || row.target.has(key)));
    const sources = [...Map.groupBy(columns, column => column.source)];
    return html`
      ${whole ? nothing : note(`Only the ${streams ? 'tasks' : 'partitions'} that move:`)}
      <div class="scroll" role="group" tabindex="0" aria-label="Assignment">
        <table id="matrix" class="matrix">
          <caption class="unseen">Current and target assignment</caption>
          <colgroup></colgroup>${sources.map(([, some]) => html`<colgroup span=${some.length}></colgroup>`)}
          <thead>
            <tr>
              <th scope="col" rowspan="2">Member</th>
              ${sources.map(([source, some]) => html`
                <th scope="colgroup" colspan=${some.length} class="source">${streams ? 'subtopology ' : ''}${name(source, 40)}</th>`)}
            </tr>
            <tr>${columns.map(column => html`<th scope="col">${column.partition}</th>`)}</tr>
          </thead>
          <tbody>${rows.map(row => html`
            <tr>
              <th scope="row">${name(row.member.label, 32)}</th>
              ${columns.map(column => cell(row.current.get(column.key), row.target.get(column.key)))}
            </tr>`)}</tbody>
        </table>
      </div>
      <div class="below">${legend(streams)}${this.#pager.controls(all.length)}</div>`;
  }
}

/** The member's role by column. Adds the columns that are new. */
function roles(assignment, columns) {
  const held = new Map();
  for (const {source, role, partitions} of holdings(assignment)) {
    for (const partition of partitions) {
      const key = `${partition} ${source}`;
      held.set(key, role);
      columns.set(key, {key, source, partition});
    }
  }
  return held;
}

function change(current, target) {
  const as = role => role === 'partition' ? '' : ` as ${role}`;
  if (current === target) return [current === 'standby' || current === 'warmup' ? 'copy' : 'good', `keeps${as(current)}`];
  if (!target) return ['warn', `gives up${as(current)}`];
  return ['info', current ? `changes from ${current} to ${target}` : `will get${as(target)}`];
}

const pair = (current, target) => html`
  <span class="pair ${change(current, target)[0]}" aria-hidden="true">${[current, target].map(role =>
    html`<span class=${role ? 'held' : nothing}>${SIGNS[role]}</span>`)}</span>`;

function cell(current, target) {
  if (!current && !target) return html`<td></td>`;
  const [, text] = change(current, target);
  return html`<td title=${text}>${pair(current, target)}<span class="unseen">${text}</span></td>`;
}

function legend(streams) {
  const role = streams ? 'active' : 'partition';
  return html`
    <p class="legend muted small" aria-hidden="true">
      <span>Left: current. Right: target.</span>
      <span>${pair(role, role)} keeps</span><span>${pair(role)} gives up</span><span>${pair(undefined, role)} will get</span>
      ${streams ? html`<span>A active, S standby, W warm-up</span>` : nothing}
    </p>`;
}
