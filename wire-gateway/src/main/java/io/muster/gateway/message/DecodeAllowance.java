package io.muster.gateway.message;

/** Accounts for the heap that the decoded requests of one connection hold until they are answered. */
public interface DecodeAllowance {
    /** Always has room. */
    DecodeAllowance UNLIMITED = (bytes, need) -> true;

    /** What happens to a request that is not decoded. */
    enum Need {
        /** Its connection is closed. */
        REQUIRED,
        /** It passes to the broker unread. */
        OPTIONAL
    }

    /** Reserves this many bytes; false if there is no room. */
    boolean take(long bytes, Need need);
}
