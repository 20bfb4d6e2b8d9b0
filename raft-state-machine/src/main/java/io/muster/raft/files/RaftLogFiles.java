package io.muster.raft.files;

import io.muster.support.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/** The entries of a shard's Raft log as its files have them, before Ratis opens them. */
public final class RaftLogFiles {
    private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d+)(?:-(\\d+))?");

    /** @param last empty for the segment that was being written */
    private record Segment(Path path, long first, OptionalLong last) {
        SegmentFile open() throws IOException {
            return new SegmentFile(path, first);
        }

        Optional<LogEntryProto> last(Predicate<LogEntryProto> test) throws IOException {
            @Nullable LogEntryProto[] found = {null};
            open().read(entry -> found[0] = test.test(entry) ? entry : found[0]);
            return Optional.ofNullable(found[0]);
        }
    }

    private final List<Segment> segments = new ArrayList<>();

    /** @param current Ratis's directory of the log */
    public RaftLogFiles(Path current) throws IOException {
        for (Path path : FileTrees.list(current)) {
            Matcher name = SEGMENT.matcher(path.getFileName().toString());
            if (name.matches()) {
                OptionalLong last =
                        name.group(2) == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(name.group(2)));
                segments.add(new Segment(path, Long.parseLong(name.group(1)), last));
            }
        }
        segments.sort(Comparator.comparingLong(Segment::first));
    }

    /** Index of the first entry that can be there; empty if there is no segment. */
    OptionalLong firstIndex() {
        return segments.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(segments.get(0).first());
    }

    /** The last entry of the oldest segments that must go to leave at most this much; -1 if none must. The newest segment always stays. */
    long lastIndexBeyond(long keptBytes) {
        long bytes = 0;
        for (int i = segments.size() - 1; i > 0; i--) {
            bytes += segments.get(i).path().toFile().length();
            if (bytes + segments.get(i - 1).path().toFile().length() > keptBytes) {
                return segments.get(i).first() - 1;
            }
        }
        return -1;
    }

    /** The first place that cannot be read, in the segments that go on after this index. Reads them all. */
    Optional<LogDamage> damageAfter(long index) throws IOException {
        for (int i = 0; i < segments.size(); i++) {
            if (segments.get(i).last().orElse(Long.MAX_VALUE) <= index) {
                continue;
            }
            Optional<LogDamage> damage = damageIn(i);
            if (damage.isPresent()) {
                return damage;
            }
        }
        return Optional.empty();
    }

    /** Ratis truncates a segment first and renames it then. After a crash in between, it ends before its name says, and lacks nothing. */
    private boolean leavesNoGap(int i, SegmentFile.Position end) {
        return i + 1 == segments.size() || segments.get(i + 1).first() == end.index();
    }

    /**
     * Renames the closed segments whose truncation a crash has interrupted. Ratis would load them, and later look for them under the names
     * that fit their entries. Only for a log without damage.
     */
    public void finishTruncations() throws IOException {
        for (int i = 0; i < segments.size(); i++) {
            Segment segment = segments.get(i);
            long namedLast = segment.last().orElse(-1);
            if (namedLast < 0 || (i + 1 < segments.size() && segments.get(i + 1).first() > namedLast)) {
                continue;
            }
            long last = segment.open().read(entry -> {}).index() - 1;
            if (last >= segment.first() && last < namedLast) {
                Path renamed = segment.path().resolveSibling("log_" + segment.first() + "-" + last);
                FileTrees.force(Files.move(segment.path(), renamed));
                segments.set(i, new Segment(renamed, segment.first(), OptionalLong.of(last)));
            }
        }
    }

    private Optional<LogDamage> damageIn(int i) throws IOException {
        Segment segment = segments.get(i);
        boolean newest = i + 1 == segments.size();
        SegmentFile file = segment.open();
        SegmentFile.Position end = file.read(entry -> {});
        boolean complete =
                segment.last().isPresent() && end.index() > segment.last().getAsLong();
        if (complete
                || (file.endsAt(end) && (leavesNoGap(i, end) || segment.last().isEmpty()))) {
            return Optional.empty();
        }
        return Optional.of(
                newest && segment.last().isEmpty()
                        ? LogDamage.ofOpenSegment(segment.path(), file, end)
                        : new LogDamage(LogDamage.Kind.SYNCED, segment.path(), end));
    }

    /** Whether the segment that was being written ends before this entry. */
    boolean openSegmentEndsBefore(long index) throws IOException {
        Optional<Segment> open = segments.stream()
                .reduce((a, b) -> b)
                .filter(newest -> newest.last().isEmpty());
        return open.isPresent() && open.get().open().read(entry -> {}).index() <= index;
    }

    /** Deletes all segments, the oldest first. */
    public void delete() throws IOException {
        for (Segment segment : segments) {
            Files.delete(segment.path());
        }
        segments.clear();
    }

    /** The last entry; empty if there is none. Reads a segment or two. */
    Optional<TermIndex> last() throws IOException {
        return last(entry -> true).map(TermIndex::valueOf);
    }

    /** The last entry that passes the test. */
    Optional<LogEntryProto> last(Predicate<LogEntryProto> test) throws IOException {
        for (int i = segments.size() - 1; i >= 0; i--) {
            Optional<LogEntryProto> last = segments.get(i).last(test);
            if (last.isPresent()) {
                return last;
            }
        }
        return Optional.empty();
    }

    /** Writes segments of the same names with changed entries, and returns the number of entries. A torn tail is left out. */
    long copyTo(Path directory, Function<LogEntryProto, LogEntryProto> change) throws IOException {
        long count = 0;
        for (Segment segment : segments) {
            List<LogEntryProto> entries = new ArrayList<>();
            segment.open().read(entry -> entries.add(change.apply(entry)));
            SegmentFile.write(directory.resolve(segment.path().getFileName()), entries);
            count += entries.size();
        }
        return count;
    }

    /** Visits the entries after this index, in order. A torn tail is left out. */
    public void forEachAfter(long index, Consumer<LogEntryProto> visitor) throws IOException {
        for (int i = 0; i < segments.size(); i++) {
            if (i + 1 == segments.size() || segments.get(i + 1).first() > index + 1) {
                segments.get(i).open().read(entry -> {
                    if (entry.getIndex() > index) {
                        visitor.accept(entry);
                    }
                });
            }
        }
    }

    /** The term of an entry; empty if the log does not hold it. Reads a segment. */
    Optional<Long> termOf(long index) throws IOException {
        Optional<Segment> holder =
                segments.stream().filter(each -> each.first() <= index).reduce((a, b) -> b);
        return holder.isEmpty()
                ? Optional.empty()
                : holder.get().last(entry -> entry.getIndex() == index).map(LogEntryProto::getTerm);
    }
}
