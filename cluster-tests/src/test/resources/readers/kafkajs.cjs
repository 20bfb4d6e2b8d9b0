// Prints the partition of each record, and with MIGRATING its offset too. Any input asks it to leave.
const { Kafka } = require('kafkajs')

const { CA_FILE, MECHANISM, MIGRATING } = process.env
const security = MECHANISM && {
  ssl: { ca: require('fs').readFileSync(CA_FILE) },
  sasl: { mechanism: MECHANISM.toLowerCase(), username: 'alice', password: 'alice' }
}

async function read (bootstrap, groupId, topic) {
  const logCreator = () => ({ log }) => console.error(JSON.stringify(log))
  const consumer = new Kafka({ brokers: bootstrap.split(','), logCreator, ...security }).consumer({ groupId })
  await consumer.connect()
  await consumer.subscribe({ topic, fromBeginning: Boolean(MIGRATING) })
  process.stdin.once('data', () => consumer.disconnect().then(() => process.exit(0)))
  await consumer.run({ eachMessage: async ({ partition, message }) => console.log(partition + (MIGRATING ? ` ${message.offset}` : '')) })
}

read(...process.argv.slice(2))
