// The lag of a group by partition, and its total since the page was opened. The brokers announce nothing, so the page asks.
import {html, nothing} from './lib/lit-html/lit-html.js';
import uPlot from './lib/uplot/dist/uPlot.esm.js';
import {NONE, count, name, number} from './format.js';
import {Query} from './live.js';
import {Pager, bar, card, checkbox, note, table, tile, warning} from './parts.js';

const EVERY_MILLIS = 2_000;
const MAX_POINTS = 900;
const LEAST_SPAN_SECONDS = 60;
const PLOT_HEIGHT = 150;
const COMPACT = new Intl.NumberFormat('en', {notation: 'compact', maximumSignificantDigits: 3});

export class Lag {
  #pager;
  #worstFirst = true;
  #points = [[], []];
  #holder = Object.assign(document.createElement('div'), {className: 'plot', ariaHidden: 'true'});
  #plot;

  constructor(groupId, draw) {
    this.#pager = new Pager('partitions', 12, draw);
    this.query = new Query('api/lag', {group: groupId}, () => {
      this.#record();
      draw();
    }, EVERY_MILLIS);
  }

  close() {
    this.#plot?.destroy();
  }

  tile() {
    const total = this.#total();
    if (total === null) return tile('Lag', NONE, 'not known');
    const known = this.query.value.partitions.filter(each => each.lag !== undefined).length;
    return tile('Lag', number(total), `records in ${count(known, 'partition')}`);
  }

  template(members) {
    const {value: lag, error} = this.query;
    if (error) return card('lag', 'Lag', warning(`The lag is not known: ${error}`));
    if (!lag) return card('lag', 'Lag', note('Asking the brokers…'));
    if (!lag.partitions.length) return card('lag', 'Lag', note('The group has neither partitions nor committed offsets.'));
    const byLag = lag.partitions.toSorted((a, b) => (b.lag ?? 0) - (a.lag ?? 0));
    const shown = this.#pager.slice(this.#worstFirst ? byLag : lag.partitions);
    queueMicrotask(() => this.#drawPlot());
    return card('lag', 'Lag', html`
      ${lag.trouble ? warning(`End offsets are missing: ${lag.trouble}`) : nothing}
      ${this.#holder}
      ${table('Lag by partition', ['Topic', '#Partition', '#Committed', '#End', '#Lag', 'Owner'], shown.map(each => html`
        <tr>
          <th scope="row" class="wrap">${name(each.topic)}</th>
          <td class="number">${each.partition}</td>
          <td class="number">${number(each.committedOffset)}</td>
          <td class="number">${number(each.endOffset)}</td>
          <td class="number">${number(each.lag)}${bar(each.lag / byLag[0].lag, 'info')}</td>
          <td>${name(members.label(each.memberId), 40)}</td>
        </tr>`))}
      ${this.#pager.controls(lag.partitions.length)}`, checkbox('Most lag first', this.#worstFirst, value => {
      this.#worstFirst = value;
      this.#pager.rewind();
    }));
  }

  /** Null, not 0, if no partition's lag is known. */
  #total() {
    const {value: lag, error} = this.query;
    return !error && lag?.partitions.some(each => each.lag !== undefined) ? Number(lag.totalLag) : null;
  }

  #record() {
    const point = [Date.now() / 1_000, this.#total()];
    this.#points = this.#points.map((series, i) => [...series.slice(1 - MAX_POINTS), point[i]]);
  }

  #drawPlot() {
    if (!this.#holder.isConnected) return;
    const size = {width: this.#holder.clientWidth, height: PLOT_HEIGHT};
    this.#plot ??= new uPlot({...size, ...this.#options()}, this.#points, this.#holder);
    this.#plot.setSize(size);
    this.#plot.setData(this.#points);
  }

  /** A canvas knows no CSS, so the colours are read from the holder's style each time. */
  #options() {
    const colour = property => () => getComputedStyle(this.#holder)[property];
    const axis = {stroke: colour('color'), grid: {stroke: colour('outlineColor'), width: 1}, ticks: {show: false}};
    const clock = seconds => new Date(1_000 * seconds).toLocaleTimeString('en-GB');
    return {
      padding: [12, 32, 0, 0],
      cursor: {y: false, drag: {x: false}},
      scales: {
        x: {range: () => [Math.min(this.#points[0][0], this.#points[0].at(-1) - LEAST_SPAN_SECONDS), this.#points[0].at(-1)]},
        y: {range: (plot, least, most) => [0, Math.max(5, 1.1 * most)]},
      },
      axes: [
        {...axis, space: 110, size: 28, values: (plot, ticks) => ticks.map(clock)},
        {...axis, values: (plot, ticks) => ticks.map(COMPACT.format)},
      ],
      series: [
        {label: 'Time', value: (plot, seconds) => seconds ? clock(seconds) : NONE},
        {
          label: 'Total lag since this page was opened', value: (plot, lag) => number(lag ?? undefined), width: 2,
          stroke: colour('stroke'), fill: colour('fill'), points: {size: 4, fill: colour('stroke')},
        },
      ],
    };
  }
}
