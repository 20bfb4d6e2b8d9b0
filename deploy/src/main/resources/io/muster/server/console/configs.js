// The group configs in force, with those that are set on the group first.
import {html, nothing} from './lib/lit-html/lit-html.js';
import {name} from './format.js';
import {badge, fold, note, table, warning} from './parts.js';

export function configs({value, error}) {
  if (error) return fold('configs', 'Group configs', warning(`The configs are not known: ${error}`));
  if (!value) return fold('configs', 'Group configs', note('Looking…'));
  const rows = value.configs.toSorted((a, b) => b.setOnGroup - a.setOnGroup).map(config => html`
    <tr>
      <th scope="row" class="id">${config.name}</th>
      <td class="wrap"><span class="id">${name(config.value)}</span> ${config.setOnGroup ? badge('Set on the group', 'info') : nothing}</td>
      <td class="id muted">${name(config.defaultValue)}</td>
    </tr>`);
  return fold('configs', 'Group configs', table('Group configs', ['Name', 'Value', 'Default'], rows));
}
