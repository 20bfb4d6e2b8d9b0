// One group: what it is doing, what operators have set, its partitions, rebalances, load, lag, topology, members and configs.
import {html, nothing} from './lib/lit-html/lit-html.js';
import {configs} from './configs.js';
import {Constraints, constraintBadges, pauses} from './constraints.js';
import {NONE, ago, duration, groupType, name, number, printable, words} from './format.js';
import {explanation, refusals, worstSeverity} from './explanation.js';
import {Lag} from './lag.js';
import {Query} from './live.js';
import {Load} from './load.js';
import {Members} from './members.js';
import {PartitionMap} from './partitions.js';
import {badge, migrationBadge, note, severityBadge, stateBadge, tile, warning} from './parts.js';
import {Timeline} from './timeline.js';
import {Topology} from './topology.js';

const CLAIM_TONES = {STATE_IN_TROUBLE: 'bad', STATE_WAITING: 'warn'};
const CONFIGS_EVERY_MILLIS = 5_000;

export class GroupPage {
  #group;
  #absent = false;
  #unavailable = '';
  #classic;
  #explanation;
  #configs;
  #constraints;
  #timeline;
  #members;
  #map;
  #lag;
  #load;
  #topology;

  constructor(groupId, draw) {
    this.groupId = groupId;
    this.title = printable(groupId, 60);
    this.#classic = new Query('api/group', undefined, () => {
      if (this.#absent) this.#show(this.#classic.value ?? undefined);
      draw();
    });
    this.#explanation = new Query('api/explanation', {group: groupId, classic: true}, draw);
    this.#configs = new Query('api/configs', {group: groupId}, draw, CONFIGS_EVERY_MILLIS);
    this.#constraints = new Constraints(draw);
    this.#timeline = new Timeline(draw);
    this.#members = new Members(draw);
    this.#map = new PartitionMap(draw);
    this.#lag = new Lag(groupId, draw);
    this.#load = new Load(draw);
    this.#topology = new Topology(groupId, draw);
    this.queries = [this.#classic, this.#explanation, this.#lag.query, this.#configs, this.#topology.query, this.#topology.difference];
  }

  /** The watch knows only Muster's own groups. While it has none, the page asks for a classic one. */
  receive(event, data) {
    if (event !== 'group') return;
    this.#unavailable = data.unavailable ?? '';
    if (this.#unavailable) return;
    this.#absent = data.absent === true;
    if (this.#absent) this.#classic.refresh({group: this.groupId, classic: true});
    if (!this.#absent || !isClassic(this.#group)) this.#show(data.group);
    this.#explanation.refresh();
  }

  #show(group) {
    this.#group = group;
    this.#members.update(group);
    this.#topology.update(group);
  }

  close() {
    this.#lag.close();
  }

  announcement() {
    if (this.#group) return `The group is ${words(this.#group.state).toLowerCase()}.`;
    return this.#isUnknown() ? 'Muster has no such group.' : '';
  }

  #isUnknown() {
    return this.#absent && !this.#group && (this.#classic.value !== undefined || this.#classic.error !== '');
  }

  template() {
    const group = this.#group;
    const explained = this.#explanation.value;
    const own = !isClassic(group);
    const lag = this.#lag.query.error ? undefined : this.#lag.query.value;
    return html`
      ${this.#heading(group, explained)}
      ${this.#unavailable ? warning(`The group cannot be read at the moment: ${this.#unavailable}`) : nothing}
      ${this.#isUnknown() ? note('Muster has no such group. It may have been deleted, or the brokers coordinate it and no member uses a gateway.') : nothing}
      ${group ? this.#tiles(group, explained?.rebalances.at(-1)) : nothing}
      ${group ? this.#constraints.template(group, this.#members) : nothing}
      ${group || explained ? explanation(this.#explanation, group) : nothing}
      ${group ? this.#map.template(group, this.#members, this.#lag.partitions(), pauses(group)) : nothing}
      ${explained && own ? this.#timeline.template(explained) : nothing}
      ${own && group?.members.length && lag ? this.#load.template(lag.load, group, this.#members) : nothing}
      ${group ? this.#lag.template(this.#members) : nothing}
      ${group ? this.#topology.template(group, this.#members, this.#lag.byTopic()) : nothing}
      ${group ? this.#members.template() : nothing}
      ${group && own ? configs(this.#configs) : nothing}
      ${explained ? refusals(explained) : nothing}`;
  }

  #heading(group, explained) {
    const worst = explained && worstSeverity(explained);
    return html`
      <div class="title">
        <h1>${name(this.groupId)}</h1>
        ${worst ? html`<span id="health">${severityBadge(worst)}</span>` : nothing}
        ${group ? html`<span id="state">${stateBadge(group.state)}</span>${constraintBadges(group)}` : nothing}
        ${group?.migration ? html`<span id="migration">${migrationBadge(group.migration)}</span>` : nothing}
        ${explained?.freeze ? badge('Frozen', 'info') : nothing}
        ${group ? html`<span class="muted">${groupType(group.type)} group ${group.assignor ? html`· assignor ${name(group.assignor, 60)}` : nothing}
          · ${isClassic(group) ? 'coordinated by the brokers' : `shard ${group.shard}, led by ${group.leaderId}`}</span>` : nothing}
      </div>`;
  }

  #tiles(group, last) {
    if (isClassic(group)) {
      return html`<dl class="tiles">${tile('Members', number(group.members.length), 'of the classic protocol')}${this.#lag.tile()}</dl>`;
    }
    const moving = this.#members.moving();
    return html`
      <dl class="tiles">
        ${tile('Members', number(group.members.length), moving ? `${number(moving)} not at the target` : 'none is moving', moving ? 'warn' : '')}
        ${tile('Group epoch', number(group.groupEpoch), `assignment epoch ${number(group.assignmentEpoch)}`)}
        ${tile('Last rebalance', last?.durationMillis ? duration(last.durationMillis) : NONE, began(last, group),
          last?.outcome === 'OUTCOME_UNDER_WAY' || last?.heldUp ? 'warn' : '')}
        ${this.#lag.tile()}
        ${tile('Claim', words(group.claim.state.replace('STATE_', '')), 'on the brokers', CLAIM_TONES[group.claim.state])}
      </dl>`;
  }
}

const isClassic = group => group?.type === 'GROUP_TYPE_CLASSIC';

function began(rebalance, group) {
  if (!rebalance) return 'none is known';
  return rebalance.outcome === 'OUTCOME_UNDER_WAY' ? 'so far' : `began ${ago(rebalance.startedAtMillis, group.observedAtMillis)}`;
}
