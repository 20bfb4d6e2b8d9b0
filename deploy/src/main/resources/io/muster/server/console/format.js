// Values as text. Protobuf's JSON has 64-bit numbers as strings, so everything here takes both.
import {html, nothing} from './lib/lit-html/lit-html.js';

const NUMBERS = new Intl.NumberFormat('en');
const COMPACT = new Intl.NumberFormat('en', {notation: 'compact', maximumSignificantDigits: 3});
const CLOCK = new Intl.DateTimeFormat('en-GB', {timeStyle: 'medium'});
const DAY = new Intl.DateTimeFormat('en-GB', {day: 'numeric', month: 'short'});

export const NONE = '–';

export const number = value => value === undefined ? NONE : NUMBERS.format(value);

/** 12,345 becomes 12.3K. */
export const compact = value => COMPACT.format(value);

export const count = (value, noun) => `${number(value)} ${noun}${Number(value) === 1 ? '' : 's'}`;

export const sum = (items, of) => items.reduce((total, item) => total + Number(of(item) ?? 0), 0);

/** NOT_READY becomes "Not ready". */
export const words = constant => constant.charAt(0) + constant.slice(1).toLowerCase().replaceAll('_', ' ');

export const groupType = type => words(type.replace('GROUP_TYPE_', ''));

export const groupUrl = id => `#/group?${new URLSearchParams({id})}`;

/** Clients choose their ids. This shortens long ones, and spells out characters that are invisible or reorder the text around them. */
export function printable(text, most = 2_000) {
  const short = text.length > most ? `${text.slice(0, most / 2 - 1)}…${text.slice(-most / 2)}` : text;
  return short.replace(/[\p{Cc}\p{Cf}]/gu, character => `\\u{${character.codePointAt(0).toString(16)}}`);
}

/** Abbreviates the client ids that Kafka Streams makes up, such as app-153f6f58-7af3-…-StreamThread-2-consumer, to "153f6f58 thread 2". */
export const withShortThreads = text =>
  text.replace(/(?<![\w.-])[\w.-]{1,250}-([0-9a-f]{8})(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}-StreamThread-(\d+)-consumer/g, '$1 thread $2');

/** The node's sentences, which quote ids. */
export const prose = (text, most) => printable(withShortThreads(text), most);

/** An id, with the whole of it as a tooltip if it had to be shortened. */
export const name = (text, most = 120) =>
  text ? html`<bdi title=${text.length > most ? printable(text) : nothing}>${printable(text, most)}</bdi>` : NONE;

/** Kafka writes an address as /10.0.0.1. */
export const host = address => name(address.replace(/^\//, ''));

export function duration(value) {
  const millis = Math.max(0, Number(value));
  const seconds = Math.floor(millis / 1_000);
  if (millis < 1_000) return `${Math.round(millis)} ms`;
  if (seconds < 10) return `${(Math.floor(millis / 100) / 10).toFixed(1)} s`;
  if (seconds < 120) return `${seconds} s`;
  if (seconds < 7_200) return `${Math.floor(seconds / 60)} min`;
  return seconds < 172_800 ? `${Math.floor(seconds / 3_600)} h` : `${Math.floor(seconds / 86_400)} days`;
}

/** The lag in time of a group or a partition. */
export function behind({lagMillis, lagMillisIsLowerBound}) {
  if (lagMillis === undefined) return NONE;
  if (lagMillis < 1_000) return lagMillisIsLowerBound ? NONE : '0 s';
  return `${lagMillisIsLowerBound ? '≥ ' : ''}${duration(lagMillis)}`;
}

export function bytes(value) {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, value)) / 10));
  return `${NUMBERS.format((value / 1_024 ** power).toPrecision(3))} ${['B', 'kB', 'MB', 'GB', 'TB'][power]}`;
}

/** Both times come from the cluster, so the browser's clock does not matter. */
export const ago = (millis, nowMillis) => `${duration(nowMillis - millis)} ago`;

/** In the browser's time zone, with the day unless it is today. */
export function time(millis) {
  const date = new Date(Number(millis));
  const day = date.toDateString() === new Date().toDateString() ? '' : `${DAY.format(date)} `;
  return html`<time datetime=${date.toISOString()} title=${date.toISOString()}>${day}${CLOCK.format(date)}</time>`;
}

/** Ascending numbers as "0–3, 7", each run after the prefix. */
export function ranges(numbers, prefix = '') {
  const runs = [];
  for (const each of numbers) {
    if (runs.at(-1)?.to === each - 1) runs.at(-1).to = each;
    else runs.push({from: each, to: each});
  }
  return runs.map(run => prefix + (run.from === run.to ? run.from : `${run.from}–${run.to}`)).join(', ');
}
