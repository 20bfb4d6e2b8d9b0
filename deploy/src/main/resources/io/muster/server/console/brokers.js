// Where clients connect, and the brokers to which the gateways' ports lead.
import {html, nothing} from './lib/lit-html/lit-html.js';
import {NONE, name} from './format.js';
import {badge, card, note, table, warning} from './parts.js';

/** @param query for ListBrokers; without its answer, the brokers are those for which a gateway has a port */
export function brokers(status, {value, error}) {
  const gateways = status.gatewayListeners;
  const listed = new Map((error ? [] : value?.brokers ?? []).map(broker => [broker.id, broker]));
  const ids = new Set([...listed.keys(), ...gateways.flatMap(gateway => Object.keys(gateway.brokerPorts).map(Number))]);
  const rows = [...ids].sort((a, b) => a - b).map(id => row(id, listed.get(id), gateways));
  return card('brokers', 'Brokers', html`
    ${status.bootstrapServers
      ? html`<p class="note">Clients connect with <code id="bootstrap" class="id">bootstrap.servers=${status.bootstrapServers}</code></p>`
      : note('No gateway reports where it takes clients.')}
    ${error ? warning(`The brokers cannot be listed: ${error}`) : nothing}
    ${rows.length ? table('Brokers', ['Broker', 'State', 'Address', 'Rack', 'Through the gateways'], rows) : nothing}`,
  value?.clusterId ? html`<span class="muted">Kafka cluster <span class="id">${name(value.clusterId)}</span></span>` : nothing);
}

function row(id, broker, gateways) {
  const ports = gateways.filter(gateway => id in gateway.brokerPorts)
    .map(({host, brokerPorts}) => `${host.includes(':') ? `[${host}]` : host}:${brokerPorts[id]}`);
  return html`
    <tr>
      <th scope="row">${id}</th>
      <td>${broker ? state(broker) : NONE}</td>
      <td class="id">${name(broker?.address)}</td>
      <td>${name(broker?.rack)}</td>
      <td class="id wrap wide">${ports.join(', ') || NONE}</td>
    </tr>`;
}

const state = broker => broker.live ? badge('Up', 'good') : badge('Not listed by Kafka', 'warn');
