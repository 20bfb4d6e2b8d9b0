// All partitions of a group, or all its active tasks, as one cell each in the colour of its owner.
import {html, nothing} from './lib/lit-html/lit-html.js';
import {count, name, number, printable, ranges} from './format.js';
import {Pager, badge, card, note, swatch} from './parts.js';

/** With more cells than this, they are too small for their numbers. */
const MAX_NUMBERED = 600;
const MAX_CELLS = 5_000;
const MAX_OWNERS_LISTED = 24;
/** A member whose partitions need more characters than this gets only their count. */
const MAX_HELD_LENGTH = 40;
const MAX_LIST_LENGTH = 120;
const NATURAL = new Intl.Collator('en', {numeric: true});

export class PartitionMap {
  #pager;
  #draw;
  /** The id of the member whose cells stand out. */
  #chosen;

  constructor(draw) {
    this.#draw = draw;
    this.#pager = new Pager('cells', MAX_CELLS, draw);
  }

  /**
   * @param lags the lag by partition, which also names those that nobody owns
   * @param paused whether an operator has paused a partition of a topic
   */
  template(group, members, lags, paused) {
    const streams = group.type === 'GROUP_TYPE_STREAMS';
    const [title, noun] = streams ? ['Tasks', 'task'] : ['Partitions', 'partition'];
    const all = cells(group, members, lags, paused);
    if (!all.length) return card('partitions', title, note(`The group has no ${noun}s.`));
    if (!members.find(this.#chosen)) this.#chosen = undefined;
    const shown = this.#pager.slice(all);
    const rows = [...Map.groupBy(shown, cell => cell.source)];
    const numbered = shown.length <= MAX_NUMBERED;
    return card('partitions', title, html`
      ${faults(all)}
      <div class="map ${numbered ? '' : 'dense'} ${rows.every(([, some]) => some.length <= 12) ? 'short' : ''}"
        role="group" tabindex="0" aria-label="Owners">${rows.map(([source, some]) => html`
        <div class="row">
          <div class="line">${streams ? 'Subtopology ' : ''}${name(source, 60)}</div>
          <div class="cells" role="img" aria-label=${summary(some, noun)}>${some.map(cell => this.#cell(cell, numbered))}</div>
        </div>`)}</div>
      ${this.#legend(all, members, noun)}${pools(all)}`, html`<span class="muted">${summary(all, noun)}</span>${this.#pager.controls(all.length)}`);
  }

  #cell(cell, numbered) {
    const {owner, next} = cell;
    const colours = moves(cell) ? `linear-gradient(135deg, ${owner?.colour ?? 'var(--line)'} 50%, ${next?.colour ?? 'var(--line)'} 50%)` : owner?.colour;
    const faint = this.#chosen !== undefined && owner?.memberId !== this.#chosen;
    return html`<span class="cell ${state(cell)} ${cell.stuck ? 'stuck' : ''} ${faint ? 'faint' : ''}" title=${describe(cell)}
      .style=${colours ? `background: ${colours}` : ''}>${numbered ? cell.partition : nothing}</span>`;
  }

  /** A large group's list has the members that hold most. */
  #legend(all, members, noun) {
    const held = Map.groupBy(all, cell => cell.owner);
    const size = member => held.get(member)?.length ?? 0;
    const everyone = members.all();
    const listed = everyone.length > MAX_OWNERS_LISTED ? everyone.toSorted((a, b) => size(b) - size(a)).slice(0, MAX_OWNERS_LISTED) : everyone;
    const holding = member => {
      const text = list(held.get(member) ?? []);
      return text && text.length <= MAX_HELD_LENGTH ? printable(text) : count(size(member), noun);
    };
    const key = (className, text, applies) => all.some(applies) ? html`<span class="muted"><span class="cell ${className}"></span> ${text}</span>` : nothing;
    return html`
      <div class="legend owners small">
        ${listed.map(member => html`
          <button type="button" aria-pressed=${member.memberId === this.#chosen} @click=${() => this.#choose(member.memberId)}>
            ${swatch(member)}${name(member.label, 40)} <span class="muted">${holding(member)}</span></button>`)}
        ${everyone.length > listed.length ? html`<span class="muted">and ${number(everyone.length - listed.length)} more members</span>` : nothing}
        ${key('moving sample', 'moving', moves)} ${key('paused', 'paused', cell => state(cell) === 'paused')}
      </div>`;
  }

  #choose(memberId) {
    this.#chosen = memberId === this.#chosen ? undefined : memberId;
    this.#draw();
  }
}

/** Ordered by source and number. The source is a topic or a subtopology. */
function cells(group, members, lags, paused) {
  const streams = group.type === 'GROUP_TYPE_STREAMS';
  const byKey = new Map();
  const at = (source, partition) => {
    const key = `${partition} ${source}`;
    if (!byKey.has(key)) byKey.set(key, {source, partition, streams});
    return byKey.get(key);
  };
  const held = assignment => [...assignment.partitions, ...assignment.active]
    .flatMap(each => each.partitions.map(partition => at(each.topic ?? each.subtopologyId, partition)));
  for (const member of members.all()) {
    held(member.current).forEach(cell => cell.owner = member);
    held(member.target).forEach(cell => cell.next = member);
  }
  const readers = new Map(group.subtopologies.flatMap(each => each.sourceTopics.map(topic => [topic, each.subtopologyId])));
  for (const each of lags.filter(({topic, progress}) => streams ? readers.has(topic) : progress !== 'PROGRESS_NOT_SUBSCRIBED')) {
    const cell = at(streams ? readers.get(each.topic) : each.topic, each.partition);
    if (each.lag !== undefined) cell.lag = (cell.lag ?? 0) + Number(each.lag);
    cell.stuck ||= each.stuck;
    cell.pool ||= each.pool;
    cell.paused ||= paused(each.topic, each.partition);
  }
  return [...byKey.values()].sort((a, b) => a.source === b.source ? a.partition - b.partition : NATURAL.compare(a.source, b.source));
}

/** Ordered cells as "orders 0–3, 7; refunds 2", or as "0_0–3; 1_2" if they are tasks. */
const list = some => [...Map.groupBy(some, cell => cell.source)].map(([source, ofSource]) => {
  const numbers = ofSource.map(cell => cell.partition);
  return ofSource[0].streams ? ranges(numbers, `${source}_`) : `${source} ${ranges(numbers)}`;
}).join('; ');

const shortList = some => printable(list(some), MAX_LIST_LENGTH);

/** Names what is stuck or has no owner, because a large map does not show all its cells at once. */
function faults(all) {
  const stuck = [...Map.groupBy(all.filter(cell => cell.stuck), cell => cell.owner)]
    .map(([owner, some]) => list(some) + (owner ? ` on ${owner.label}` : '')).join('; ');
  const unowned = shortList(all.filter(cell => state(cell) === 'unowned'));
  const line = (label, tone, text) => text ? html`<p class="note fault">${badge(label, tone)} ${text}</p>` : nothing;
  return html`${line('Stuck', 'bad', printable(stuck, MAX_LIST_LENGTH))}${line('No owner', 'warn', unowned)}`;
}

/** A line for each pool that has something. */
const pools = all => [...Map.groupBy(all.filter(cell => cell.pool), cell => cell.pool)].map(([pool, some]) => note(`Pool ${pool} has ${shortList(some)}.`));

const moves = cell => cell.owner !== cell.next;

function state(cell) {
  if (moves(cell)) return 'moving';
  if (cell.owner) return 'owned';
  return cell.paused ? 'paused' : 'unowned';
}

function describe(cell) {
  return printable([
    `${cell.source}${cell.streams ? '_' : '-'}${cell.partition}: ${cell.owner?.label ?? 'no owner'}`,
    moves(cell) && (cell.next ? `moving to ${cell.next.label}` : 'being revoked'),
    cell.pool && `pool ${cell.pool}`,
    cell.paused && 'paused',
    cell.stuck && 'stuck',
    cell.lag !== undefined && `lag ${number(cell.lag)}`,
  ].filter(Boolean).join(', '), 300);
}

function summary(some, noun) {
  const byState = Map.groupBy(some, state);
  const owners = new Set(some.map(cell => cell.owner).filter(Boolean));
  const others = [
    [byState.get('moving'), 'moving'], [byState.get('paused'), 'paused'], [byState.get('unowned'), 'without an owner'],
    [some.filter(cell => cell.stuck), 'stuck'],
  ];
  return [
    `${count(some.length, noun)} on ${count(owners.size, 'member')}`,
    ...others.filter(([found]) => found?.length).map(([found, text]) => `${number(found.length)} ${text}`),
  ].join(', ');
}
