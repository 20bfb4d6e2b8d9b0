package io.muster.codec;

import io.muster.codec.proto.Records;
import io.muster.codec.value.ValueCodec;
import io.muster.runtime.log.Token;

/** Translates tokens. */
final class TokenCodec {
    private TokenCodec() {}

    static Records.Token encode(Token token) {
        return Records.Token.newBuilder()
                .setTerm(token.term())
                .setSequence(token.sequence())
                .build();
    }

    static Token decode(Records.Token message) {
        return new Token(message.getTerm(), message.getSequence());
    }

    static Token decode(byte[] bytes) {
        return decode(ValueCodec.parse(Records.Token.parser(), bytes, "a token"));
    }
}
