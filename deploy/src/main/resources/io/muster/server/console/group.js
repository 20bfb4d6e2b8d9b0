// One group: what it is doing, its rebalances, its assignment and its lag.
import {html, nothing} from './lib/lit-html/lit-html.js';
import {NONE, ago, duration, groupType, name, number, printable, words} from './format.js';
import {explanation, refusals} from './explanation.js';
import {Lag} from './lag.js';
import {Query} from './live.js';
import {Members} from './members.js';
import {badge, note, stateBadge, tile, warning} from './parts.js';
import {Timeline} from './timeline.js';

const CLAIM_TONES = {STATE_IN_TROUBLE: 'bad', STATE_WAITING: 'warn'};

export class GroupPage {
  #group;
  #absent = false;
  #unavailable = '';
  #explanation;
  #timeline;
  #members;
  #lag;

  constructor(groupId, draw) {
    this.groupId = groupId;
    this.title = printable(groupId, 60);
    this.#explanation = new Query('api/explanation', {group: groupId}, draw);
    this.#timeline = new Timeline(draw);
    this.#members = new Members(draw);
    this.#lag = new Lag(groupId, draw);
    this.queries = [this.#explanation, this.#lag.query];
  }

  receive(event, data) {
    if (event !== 'group') return;
    this.#unavailable = data.unavailable ?? '';
    if (this.#unavailable) return;
    this.#group = data.group;
    this.#absent = data.absent === true;
    this.#members.update(data.group);
    this.#explanation.refresh();
  }

  close() {
    this.#lag.close();
  }

  announcement() {
    if (this.#absent) return 'Muster has no such group.';
    return this.#group ? `The group is ${words(this.#group.state).toLowerCase()}.` : '';
  }

  template() {
    const group = this.#group;
    const explained = this.#explanation.value;
    return html`
      <div class="title">
        <h1>${name(this.groupId)}</h1>
        ${group ? html`<span id="state">${stateBadge(group.state)}</span>` : nothing}
        ${explained?.freeze ? badge('Frozen', 'info') : nothing}
        ${group ? html`<span class="muted">${groupType(group.type)} group · assignor ${group.assignor}
          · shard ${group.shard}, led by ${group.leaderId}</span>` : nothing}
      </div>
      ${this.#unavailable ? warning(`The group cannot be read at the moment: ${this.#unavailable}`) : nothing}
      ${this.#absent ? note('Muster has no such group. It may have been deleted, or the brokers coordinate it.') : nothing}
      ${group ? this.#tiles(group, explained?.rebalances.at(-1)) : nothing}
      ${group || explained ? explanation(this.#explanation, group) : nothing}
      ${explained ? this.#timeline.template(explained, this.#members) : nothing}
      ${group ? [this.#members.template(), this.#lag.template(this.#members)] : nothing}
      ${explained ? refusals(explained) : nothing}`;
  }

  #tiles(group, last) {
    const moving = this.#members.moving();
    return html`
      <dl class="tiles">
        ${tile('Members', number(group.members.length), moving ? `${number(moving)} not at the target` : 'none is moving', moving ? 'warn' : '')}
        ${tile('Group epoch', number(group.groupEpoch), `assignment epoch ${number(group.assignmentEpoch)}`)}
        ${tile('Last rebalance', last?.durationMillis ? duration(last.durationMillis) : NONE, began(last, group),
          last?.outcome === 'OUTCOME_UNDER_WAY' ? 'warn' : '')}
        ${this.#lag.tile()}
        ${tile('Claim', words(group.claim.state.replace('STATE_', '')), 'on the brokers', CLAIM_TONES[group.claim.state])}
      </dl>`;
  }
}

function began(rebalance, group) {
  if (!rebalance) return 'none is known';
  return rebalance.outcome === 'OUTCOME_UNDER_WAY' ? 'so far' : `began ${ago(rebalance.startedAtMillis, group.observedAtMillis)}`;
}
