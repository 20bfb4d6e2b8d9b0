// Prints the partition of each record.
const { Consumer } = require('@platformatic/kafka')

const { CA_FILE, MECHANISM } = process.env
const security = MECHANISM && {
  tls: { ca: require('fs').readFileSync(CA_FILE) },
  sasl: { mechanism: MECHANISM, username: 'alice', password: 'alice' }
}

async function read (bootstrap, groupId, topic) {
  const consumer = new Consumer({ bootstrapBrokers: bootstrap.split(','), clientId: groupId, groupId, retries: 10, ...security })
  for await (const { partition } of await consumer.consume({ topics: [topic] })) {
    console.log(String(partition))
  }
}

read(...process.argv.slice(2))
