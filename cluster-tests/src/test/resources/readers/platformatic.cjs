// Prints the partition of each record.
const { Consumer } = require('@platformatic/kafka')

async function read (bootstrap, groupId, topic) {
  const consumer = new Consumer({ bootstrapBrokers: bootstrap.split(','), clientId: groupId, groupId, retries: 10 })
  for await (const { partition } of await consumer.consume({ topics: [topic] })) {
    console.log(String(partition))
  }
}

read(...process.argv.slice(2))
