// The rebalances of a group: when, why, how long until stable, who held them up, and what the present one waits for.
import {html, nothing} from './lib/lit-html/lit-html.js';
import {NONE, ago, count, duration, name, printable, prose, time, withShortThreads, words} from './format.js';
import {Pager, badge, bar, fold, note, table} from './parts.js';

const OUTCOMES = {
  OUTCOME_UNDER_WAY: ['Under way', 'warn'], OUTCOME_STABLE: ['Stable', 'good'], OUTCOME_EMPTY: ['Empty', ''],
  OUTCOME_NOT_RECORDED: ['Not recorded', ''],
};

const outcome = rebalance => OUTCOMES[rebalance.outcome] ?? OUTCOMES.OUTCOME_NOT_RECORDED;

const tone = rebalance => rebalance.heldUp ? 'warn' : outcome(rebalance)[1];

export class Timeline {
  #pager;

  constructor(draw) {
    this.#pager = new Pager('rebalances', 6, draw);
  }

  template(explained) {
    const latestFirst = explained.rebalances.toReversed();
    if (!latestFirst.length) return fold('timeline', 'Rebalances', note('The group has not rebalanced.'));
    const shown = this.#pager.slice(latestFirst);
    const longest = Math.max(...latestFirst.map(each => each.durationMillis ?? 0));
    return fold('timeline', 'Rebalances', html`
      ${strip(explained)}
      ${table('Rebalances, the latest first', ['When', 'Why it began', '#Epoch', '#Time to stable', 'Held up by', 'Outcome'], shown.map(each => html`
        <tr>
          <th scope="row">${time(each.startedAtMillis)}<div class="muted small">${ago(each.startedAtMillis, explained.observedAtMillis)}</div></th>
          <td class="wrap wide">${why(each, explained)}</td>
          <td class="number">${each.groupEpoch}</td>
          <td class="number">${each.durationMillis ? duration(each.durationMillis) : NONE}${bar(each.durationMillis / longest, tone(each))}</td>
          <td class="held-up">${heldUp(each)}</td>
          <td>${badge(...outcome(each))}</td>
        </tr>`))}
      ${this.#pager.controls(latestFirst.length)}`);
  }
}

/** The member that caused a rebalance is rarely the one that made it long, so only the latter stands beside the duration. */
const heldUp = ({heldUp: member}) => member
  ? html`${name(withShortThreads(member.memberName || member.memberId), 28)}<div class="muted small">for ${duration(member.waitedMillis)}</div>`
  : NONE;

function why(rebalance, explained) {
  const wait = rebalance.outcome === 'OUTCOME_UNDER_WAY' && explained.waits[0];
  return html`
    ${prose(rebalance.cause, 400)}
    ${wait ? html`<div class="waits small"><strong>Now:</strong> ${prose(wait.text)}</div>` : nothing}
    ${rebalance.entries.length > 1 ? html`
      <details class="small">
        <summary>${count(rebalance.entries.length, 'cause')}</summary>
        <ol>${rebalance.entries.map(entry => html`
          <li>${time(entry.atMillis)} ${words(entry.reason)} <span class="muted">${prose(entry.detail || entry.memberId)}</span></li>`)}</ol>
      </details>` : nothing}`;
}

/** Draws the time from the first rebalance until now. The table says the same to screen readers. */
function strip(explained) {
  const begin = Number(explained.rebalances[0].startedAtMillis);
  const span = Math.max(1, explained.observedAtMillis - begin);
  const percent = millis => `${Math.min(100, 100 * millis / span)}%`;
  return html`
    <div class="strip" aria-hidden="true">
      <div class="track">${explained.rebalances.map(each => html`
        <span class=${tone(each)} title=${printable(each.cause, 300)}
          .style=${`left: ${percent(each.startedAtMillis - begin)}; width: ${percent(each.durationMillis ?? 0)}`}></span>`)}</div>
      <div class="axis muted small">${time(begin)}<span>${count(explained.rebalances.length, 'rebalance')} in ${duration(span)}</span><span>now</span></div>
    </div>`;
}
