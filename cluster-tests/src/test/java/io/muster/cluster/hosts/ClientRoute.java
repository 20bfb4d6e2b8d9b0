package io.muster.cluster.hosts;

/** What the clients connect to. */
enum ClientRoute {
    KAFKA("kafka1:9092,kafka2:9092,kafka3:9092"),
    MUSTER("muster1:18091,muster2:18091,muster3:18091"),
    BALANCER("balancer:18091");

    final String bootstrap;

    ClientRoute(String bootstrap) {
        this.bootstrap = bootstrap;
    }
}
