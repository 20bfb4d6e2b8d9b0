// Prints the partition of each record.
const { Kafka } = require('kafkajs')

async function read (bootstrap, groupId, topic) {
  const logCreator = () => ({ log }) => console.error(JSON.stringify(log))
  const consumer = new Kafka({ brokers: bootstrap.split(','), logCreator }).consumer({ groupId })
  await consumer.connect()
  await consumer.subscribe({ topic })
  await consumer.run({ eachMessage: async ({ partition }) => console.log(String(partition)) })
}

read(...process.argv.slice(2))
