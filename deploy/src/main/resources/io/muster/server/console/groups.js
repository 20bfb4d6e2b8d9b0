// The list of groups. The shards' leaders filter and page it, so the browser never holds more than one page.
import {html, nothing} from './lib/lit-html/lit-html.js';
import {repeat} from './lib/lit-html/directives/repeat.js';
import {groupType, groupUrl, name, number} from './format.js';
import {Query} from './live.js';
import {card, note, stateBadge, step, table, warning} from './parts.js';

export const UNSETTLED = 'ASSIGNING,RECONCILING,NOT_READY';

const STATES = {
  '': 'Any state', [UNSETTLED]: 'Rebalancing or not ready', STABLE: 'Stable', ASSIGNING: 'Assigning', RECONCILING: 'Reconciling',
  NOT_READY: 'Not ready', EMPTY: 'Empty',
};
const TYPES = {'': 'Any type', consumer: 'Consumer', streams: 'Streams'};
const TYPING_MILLIS = 150;

export class GroupsPage {
  title = 'Groups';
  #filters;
  /** The token of each page up to the one that is shown. */
  #tokens = [''];
  #list;
  #typing;

  constructor(parameters, draw) {
    this.#filters = Object.fromEntries(['contains', 'states', 'type'].map(key => [key, parameters.get(key) ?? '']));
    this.#list = new Query('api/groups', this.#filters, draw);
    this.queries = [this.#list];
  }

  /** Every change of a group moves its shard's log, and so the cluster's status. */
  receive(event) {
    if (event === 'cluster') this.#list.refresh();
  }

  close() {
    clearTimeout(this.#typing);
  }

  announcement() {
    const page = this.#list.value;
    return page ? `Page ${this.#tokens.length}. Groups shown: ${page.groups.length}.` : '';
  }

  template() {
    const select = (key, label, options) => html`
      <select aria-label=${label} @change=${event => this.#filter(key, event.target.value)}>
        ${Object.entries(options).map(([value, text]) => html`<option value=${value} ?selected=${value === this.#filters[key]}>${text}</option>`)}
      </select>`;
    return html`
      <div class="title"><h1>Groups</h1></div>
      ${card('groups', 'Coordinated by Muster', this.#results(), html`
        <input type="search" aria-label="The group id contains" placeholder="Group id contains…" .defaultValue=${this.#filters.contains}
          @input=${event => this.#type(event.target.value)}>
        ${select('states', 'State', STATES)} ${select('type', 'Type', TYPES)}`)}`;
  }

  #results() {
    const {value: page, error} = this.#list;
    if (error) return warning(`The groups cannot be listed: ${error}`);
    if (!page) return note('Looking…');
    const none = Object.values(this.#filters).some(Boolean) || this.#tokens.length > 1
      ? 'No group matches.'
      : 'There is no group yet. One appears when a client with group.protocol=consumer or streams joins.';
    const more = page.nextPageToken !== '' && page.nextPageToken !== this.#tokens.at(-1);
    return html`
      ${page.missingShards.length ? warning(`The groups of shard ${page.missingShards.join(', ')} are missing.`) : nothing}
      ${page.groups.length ? groupTable(page.groups) : note(none)}
      ${page.nextPageToken || this.#tokens.length > 1 ? html`
        <div class="pager">
          <span class="muted">Page ${number(this.#tokens.length)}</span>
          ${step('Previous', 'Previous groups', this.#tokens.length > 1, () => this.#show(this.#tokens.slice(0, -1)))}
          ${step('Next', 'Next groups', more, () => this.#show([...new Set([...this.#tokens, page.nextPageToken])]))}
        </div>` : nothing}`;
  }

  #type(text) {
    clearTimeout(this.#typing);
    this.#typing = setTimeout(() => this.#filter('contains', text), TYPING_MILLIS);
  }

  /** The URL keeps the filters, for the back button and for links. */
  #filter(key, value) {
    this.#filters[key] = value;
    history.replaceState(null, '', `#/groups?${new URLSearchParams(Object.entries(this.#filters).filter(([, each]) => each))}`);
    this.#show(['']);
  }

  #show(tokens) {
    this.#tokens = tokens;
    this.#list.restart({...this.#filters, page: tokens.at(-1)});
  }
}

export const groupTable = groups =>
  table('Groups', ['Group', 'State', 'Type', '#Members', '#Group epoch', '#Shard'], repeat(groups, group => group.groupId, group => html`
    <tr>
      <th scope="row" class="wrap"><a href=${groupUrl(group.groupId)}>${name(group.groupId)}</a></th>
      <td>${stateBadge(group.state)}</td>
      <td>${groupType(group.type)}</td>
      <td class="number">${number(group.members)}</td>
      <td class="number">${number(group.groupEpoch)}</td>
      <td class="number">${group.shard}</td>
    </tr>`));
