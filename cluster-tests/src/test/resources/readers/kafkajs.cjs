// Prints the partition of each record.
const { Kafka } = require('kafkajs')

const { CA_FILE, MECHANISM } = process.env
const security = MECHANISM && {
  ssl: { ca: require('fs').readFileSync(CA_FILE) },
  sasl: { mechanism: MECHANISM.toLowerCase(), username: 'alice', password: 'alice' }
}

async function read (bootstrap, groupId, topic) {
  const logCreator = () => ({ log }) => console.error(JSON.stringify(log))
  const consumer = new Kafka({ brokers: bootstrap.split(','), logCreator, ...security }).consumer({ groupId })
  await consumer.connect()
  await consumer.subscribe({ topic })
  await consumer.run({ eachMessage: async ({ partition }) => console.log(String(partition)) })
}

read(...process.argv.slice(2))
