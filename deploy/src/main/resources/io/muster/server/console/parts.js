// Pieces that several pages use. A tone is good, warn, bad, info or empty; colour never says anything that the text does not.
import {html, nothing} from './lib/lit-html/lit-html.js';
import {number, printable, words} from './format.js';

/** Stable has no tone, because a stable group can be unhealthy. */
const STATE_TONES = {ASSIGNING: 'info', RECONCILING: 'warn', NOT_READY: 'bad'};
const SEVERITIES = {SEVERITY_WARNING: ['Warning', 'warn'], SEVERITY_PROBLEM: ['Problem', 'bad']};
const MIGRATIONS = {VERDICT_READY: ['Can migrate', 'info'], VERDICT_BLOCKED: ['Cannot migrate', 'warn'], VERDICT_NOT_BEGUN: ['At the brokers']};
const CLIENTS = {CLIENTS_OFFSETS_ONLY: ['Only offsets'], CLIENTS_OTHER_PROTOCOL: ['At the brokers'], CLIENTS_OTHER_CLUSTER: ['In another Muster cluster']};

export const badge = (text, tone = '') => html`<span class="badge ${tone}">${text}</span>`;

export const stateBadge = state => badge(words(state), STATE_TONES[state]);

export function severityBadge(severity, label) {
  const [text, tone] = SEVERITIES[severity] ?? ['Note', 'info'];
  return badge(label ?? text, tone);
}

export const migrationBadge = ({verdict, clients}) => badge(...MIGRATIONS[verdict] ?? CLIENTS[clients] ?? ['Not checked']);

/** The colour that a member has everywhere on the page. */
export const swatch = member => member ? html`<span class="swatch" .style=${`background: ${member.colour}`}></span>` : nothing;

export const card = (id, title, body, controls = nothing) => html`
  <section id=${id} class="card" aria-labelledby="${id}-title">
    <div class="card-head"><h2 id="${id}-title">${title}</h2><div class="controls">${controls}</div></div>
    ${body}
  </section>`;

const unfolded = new Set();

/** A card that is closed at first. One that the reader has opened stays open from group to group. */
export const fold = (id, title, body, controls = nothing) => html`
  <section id=${id} class="card fold" aria-labelledby="${id}-title">
    <details .open=${unfolded.has(id)} @toggle=${event => event.target.open ? unfolded.add(id) : unfolded.delete(id)}>
      <summary><h2 id="${id}-title">${title}</h2></summary>
      <div class="controls">${controls}</div>
      ${body}
    </details>
  </section>`;

export const tile = (label, value, remark, tone = '') => html`
  <div class="tile ${tone}"><dt>${label}</dt><dd class="value">${value}</dd><dd class="muted">${remark}</dd></div>`;

export const note = text => html`<p class="note muted">${text}</p>`;

export const warning = text => html`<p class="note warning">${printable(text)}</p>`;

/** A table that scrolls sideways, also by keyboard. A title is a text, which begins with # for a column of numbers, or a sortable(). */
export const table = (label, titles, rows) => html`
  <div class="scroll" role="group" tabindex="0" aria-label=${label}>
    <table>
      <caption class="unseen">${label}</caption>
      <thead><tr>${titles.map(title => heading(typeof title === 'string' ? {title} : title))}</tr></thead>
      <tbody>${rows}</tbody>
    </table>
  </div>`;

/** @param direction ascending or descending if the table is sorted by this column */
export const sortable = (title, direction, sort) => ({title, direction, sort});

function heading({title, direction, sort}) {
  const text = title.replace(/^#/, '');
  return html`
    <th scope="col" class=${title.startsWith('#') ? 'number' : nothing} aria-sort=${direction ?? nothing}>${sort
      ? html`<button type="button" class="sort" aria-label="Sort by ${text.toLowerCase()}" @click=${sort}>${text}</button>`
      : text}</th>`;
}

/** Sets the width through the style object, because the content security policy forbids style attributes. */
export const bar = (share, tone = '') =>
  html`<span class="meter ${tone}" aria-hidden="true"><span .style=${`width: ${100 * (share || 0)}%`}></span></span>`;

export const checkbox = (label, checked, set) =>
  html`<label><input type="checkbox" .checked=${checked} @change=${event => set(event.target.checked)}> ${label}</label>`;

/** Unlike a disabled button, this one keeps the keyboard's focus when it has reached the last page. */
export const step = (text, label, possible, go) =>
  html`<button type="button" aria-label=${label} aria-disabled=${!possible} @click=${() => possible && go()}>${text}</button>`;

/** Shows a long list one page at a time, so that the size of the document does not depend on it. */
export class Pager {
  #noun;
  #size;
  #changed;
  #first = 0;

  constructor(noun, size, changed) {
    this.#noun = noun;
    this.#size = size;
    this.#changed = changed;
  }

  rewind() {
    this.#move(0);
  }

  slice(items) {
    if (this.#first >= items.length) this.#first = 0;
    return items.slice(this.#first, this.#first + this.#size);
  }

  /** Comes after slice(). */
  controls(total) {
    if (total <= this.#size) return nothing;
    const end = Math.min(total, this.#first + this.#size);
    return html`
      <div class="pager">
        <span class="muted">${number(this.#first + 1)}–${number(end)} of ${number(total)} ${this.#noun}</span>
        ${step('Previous', `Previous ${this.#noun}`, this.#first > 0, () => this.#move(this.#first - this.#size))}
        ${step('Next', `Next ${this.#noun}`, end < total, () => this.#move(end))}
      </div>`;
  }

  #move(first) {
    this.#first = first;
    this.#changed();
  }
}
