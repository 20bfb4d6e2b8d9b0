package io.muster.admin.health;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.limit.RefusalCause;
import io.muster.core.value.claim.ClaimMarks;
import io.muster.core.value.member.ClientInfo;
import io.muster.rpc.proto.AdminWire.ForeignClaims;
import io.muster.rpc.proto.AdminWire.GroupListing;
import io.muster.rpc.proto.AdminWire.NodeFactsResponse;
import io.muster.session.CoordinatedGroups;
import io.muster.session.OneShard;
import io.muster.session.RefusalTable;
import io.muster.session.RefusalTally;
import io.muster.session.ShardLeadership;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In virtual time. The cluster was restored at time 5 from a backup that knew one mark. */
class ForeignClaimSearchTest {
    private static final String STRANGER = "other:0:x";
    private static final List<String> MARKS = List.of("own:0:backed-up", "own:5:earlier", "own:5:current");

    /** The broker's live groups, and what it says about their claims. */
    private final Map<String, CompletableFuture<Optional<String>>> live = new TreeMap<>();

    private final List<String> described = new ArrayList<>();
    private final List<String> own = new ArrayList<>();
    private final RefusalTable refusals = new RefusalTable();
    private final ForeignClaimSearch search = new ForeignClaimSearch(
            "blue", Optional.of(new Brokers()), new Shard(), shard -> own, refusals, this::now, Runnable::run);
    private long nowMillis;
    private boolean takesOver;
    private boolean leads = true;

    @ParameterizedTest
    @CsvSource({
        "other:0:x, false, KIND_BLOCKING",
        "other:0:x, true, KIND_LEFT_BEHIND",
        "own:0:backed-up, false, KIND_LEFT_BEHIND",
        "own:0:after-the-backup, false, KIND_LEFT_BEHIND",
        "own:9:x, false, KIND_SUCCESSOR",
        "own:5:earlier, false, ''",
        "own:5:current, true, ''",
        "'', false, ''"
    })
    void mark_saysWhoseTheClaimIs(String mark, boolean setting, String expected) {
        takesOver = setting;
        live.put("g", completedFuture(Optional.of(mark)));

        assertThat(facts().getForeignClaimsList().stream()
                        .map(claims -> claims.getKind().name())
                        .collect(Collectors.joining()))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"lost, true", "taken-over, false"})
    void claims_delayClients_onlyWhileSomeAreRefusedForThem(String refusedGroup, boolean delays) {
        live.put("lost", completedFuture(Optional.of(STRANGER)));
        assertThat(facts().getForeignClaimsDelayClients()).isFalse();

        refusals.put(RefusalTally.of(
                new RefusalTally.Key(refusedGroup, "JoinGroup", "COORDINATOR_LOAD_IN_PROGRESS", "gateway"),
                RefusalTally.Pool.TRANSIENT,
                new RefusalTally.RefusedClient(
                        new ClientInfo("app", "/10.0.0.1"), "", RefusalCause.Other.NONE, "", nowMillis)));
        assertThat(facts().getForeignClaimsDelayClients()).isEqualTo(delays);

        nowMillis += 120_000;
        assertThat(facts().getForeignClaimsDelayClients()).isFalse();
    }

    @Test
    void thousandsOfGroups_areDescribedAgainOnlyWhileTheyHaveAForeignClaim() {
        // Given
        for (int i = 0; i < 2_000; i++) {
            own.add("own-" + i);
            live.put("own-" + i, completedFuture(Optional.of("own:5:current")));
            live.put("classic-" + i, completedFuture(Optional.empty()));
            live.put("lost-" + i, completedFuture(Optional.of(STRANGER)));
        }

        // When
        ForeignClaims claims = facts().getForeignClaims(0);

        // Then
        assertThat(claims.getCount()).isEqualTo(2_000);
        assertThat(claims.getGroupIdsList()).hasSize(5);
        assertThat(listed()).hasSize(2_000);
        assertThat(described).hasSize(4_000).noneMatch(id -> id.startsWith("own"));
        assertThat(describedAfter(1_000)).hasSize(2_000).allMatch(id -> id.startsWith("lost"));
        assertThat(describedAfter(600_000)).hasSize(4_000);
    }

    @Test
    void claim_thatExpires_isReplacedByClients_orIsTakenOver_isNoLongerNamed() {
        // Given
        List.of("expired", "used", "taken", "kept").forEach(id -> live.put(id, completedFuture(Optional.of(STRANGER))));
        assertThat(listed()).hasSize(4);

        // When
        live.remove("expired");
        live.put("used", completedFuture(Optional.empty()));
        own.add("taken");
        nowMillis += 1_000;

        // Then
        assertThat(listed()).containsExactly("kept");
    }

    @Test
    void groupThatIsNotDescribed_makesTheResultIncomplete_andHidesNoOther() {
        // Given
        CompletableFuture<Optional<String>> silent = new CompletableFuture<>();
        live.put("silent", silent);
        live.put("lost", completedFuture(Optional.of(STRANGER)));

        // When
        NodeFactsResponse unanswered = facts();
        silent.completeExceptionally(new IOException("no answer"));

        // Then
        assertThat(unanswered.getForeignClaimsIncomplete()).isTrue();
        assertThat(unanswered.getForeignClaims(0).getGroupIdsList()).containsExactly("lost");
        assertThat(facts()).isEqualTo(unanswered);
    }

    @Test
    void resultWithoutClaims_isReusedForTenSeconds() {
        live.put("classic", completedFuture(Optional.empty()));
        assertThat(listed()).isEmpty();

        live.put("lost", completedFuture(Optional.of(STRANGER)));

        assertThat(describedAfter(9_999)).isEmpty();
        assertThat(describedAfter(1)).containsExactly("lost");
    }

    @Test
    void formerLeader_asksNothing_andReportsNothing() {
        live.put("lost", completedFuture(Optional.of(STRANGER)));
        assertThat(listed()).containsExactly("lost");

        leads = false;

        assertThat(describedAfter(1_000)).isEmpty();
        assertThat(facts()).isEqualTo(NodeFactsResponse.getDefaultInstance());
    }

    private List<String> describedAfter(long millis) {
        described.clear();
        nowMillis += millis;
        var _ = facts();
        return described;
    }

    private NodeFactsResponse facts() {
        return search.facts(0).join();
    }

    private List<String> listed() {
        return search.listings(0, 0).join().stream()
                .map(GroupListing::getGroupId)
                .toList();
    }

    private Instant now() {
        return Instant.ofEpochMilli(nowMillis);
    }

    private final class Shard extends OneShard {
        @Override
        public ShardLeadership leadership(int shard) {
            return new ShardLeadership(shard, 1, "node1", leads);
        }

        @Override
        public ClaimMarks claimMarks(int shard) {
            return new ClaimMarks("own:5:current", MARKS, takesOver);
        }
    }

    private final class Brokers implements CoordinatedGroups {
        @Override
        public CompletableFuture<GroupIds> list() {
            return completedFuture(new GroupIds(List.copyOf(live.keySet()), List.of("empty"), List.of()));
        }

        @Override
        public CompletableFuture<GroupIds> listAll() {
            throw new AssertionError("only a classic group can have a claim");
        }

        @Override
        public CompletableFuture<Optional<Description>> describe(String groupId) {
            throw new AssertionError("would parse every member");
        }

        @Override
        public CompletableFuture<Optional<String>> markOf(String groupId, String claimName) {
            assertThat(claimName).isEqualTo("muster-blue");
            described.add(groupId);
            return live.get(groupId);
        }
    }
}
