#include "engine/real/logs/etcd/etcd.h"

#include "engine/real/logs/etcd/etcd_sentences.h"
#include "engine/real/logs/hashicorp/hashicorp.h"
#include "engine/real/logs/input/json_line.h"
#include "engine/real/logs/json/json_tree.h"
#include "engine/real/logs/members/format_scanner.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::logs {

namespace {

/// The min length of a member id that identifies etcd. With a shorter id, as in "2 became leader at
/// term 3", the line could come from any Raft implementation.
constexpr std::size_t shortestId = 10;

/// A log line of etcd, split into its parts.
struct EtcdLine
{
    std::optional<Timestamp> stamp{};
    std::string_view package{};
    std::string_view text{};
    std::optional<bool> isFatal{}; ///< unset if the line has no log level, as in the journal
    std::string_view member{}; ///< `member`, `name` and `cluster` are set only for JSON lines
    std::string_view name{};
    std::string_view cluster{};
    std::string own{}; ///< the text with the line's fields; replaces `text` unless empty
};

/// Parses a JSON line of zap, etcd's logger. Extra fields are appended to the message as
/// `key=value`.
std::optional<EtcdLine> splitEtcdJson(std::string_view text, JsonTree& tree)
{
    const auto read = tree.read(text);
    if (!read || !read->isComplete() || !(*read)["msg"] || !(*read)["level"] || (*read)["event"]) {
        return std::nullopt;
    }
    const auto json = *read;
    const auto level = json["level"].raw();
    const auto caller = json["caller"].raw();
    EtcdLine line{.stamp = parseTimestamp(json["ts"].raw()),
                  .package = json["logger"] ? json["logger"].raw()
                                            : caller.substr(0, caller.find_first_of("/@")),
                  .text = json["msg"].raw(),
                  .isFatal = level == "fatal" || level == "panic",
                  .member = json["local-member-id"].raw(),
                  .name = json["etcd-version"] ? json["name"].raw() : "",
                  .cluster = json["cluster-id"].raw()};
    constexpr std::array<std::string_view, 6> shown{"level",  "ts",  "caller",
                                                    "logger", "msg", "local-member-id"};
    for (const auto field : json) {
        if (std::ranges::find(shown, field.name()) == shown.end()) {
            line.own = line.own.empty() ? json["msg"].text() : std::move(line.own);
            fmt::format_to(std::back_inserter(line.own), " {}={}", field.name(), field.text());
        }
    }
    return line;
}

/// Strips the optional prefixes "I | ", "raft.go:419: ", "INFO: " and "rafthttp: " from the text.
/// Stores the level, the package and the remaining text in `line`.
void takeEtcdLabels(std::string_view text, EtcdLine& line)
{
    FormatScanner scan;
    text = withoutIndent(text);
    if (text.size() > 4 && text.substr(1, 3) == " | ") {
        line.isFatal = text.front() == 'C';
        text.remove_prefix(4);
    }
    if (scan(text, "%s.go:%d: ") && !containsText(scan.field(0), " ")) {
        text = scan.rest();
    }
    if (takePrefix(text, "INFO: ") || takePrefix(text, "DEBUG: ") || takePrefix(text, "WARN: ")
        || takePrefix(text, "ERROR: ")) {
        line.isFatal = false;
    } else if (takePrefix(text, "FATAL: ")) {
        line.isFatal = true;
    }
    if (scan(text, "%s: ") && !containsText(scan.field(0), " ") && scan.field(0) != "raft.node") {
        line.package = scan.field(0);
        text = scan.rest();
    }
    line.text = text;
}

/// Parses zap's console format: a level, an optional logger name, a caller and the message. Spaces
/// also separate the columns, because pasting a log turns tabs into spaces.
bool takeEtcdColumns(std::string_view text, EtcdLine& line)
{
    const auto column = [&text] { return text.substr(0, text.find_first_of(" \t")); };
    const auto skip = [&] { text = withoutIndent(text.substr(column().size())); };
    constexpr std::array<std::string_view, 6> levels{"debug", "info",  "warn",
                                                     "error", "panic", "fatal"};
    const auto level = column();
    if (std::ranges::find(levels, level) == levels.end()) {
        return false;
    }
    skip();
    const auto first = column();
    if (!containsText(first, ".go:")) {
        skip();
    }
    if (!containsText(column(), ".go:")) {
        return false;
    }
    skip();
    line.package = first.substr(0, first.find_first_of("/@"));
    line.isFatal = level == "panic" || level == "fatal";
    line.text = text;
    return true;
}

/// Parses `[timestamp] [LEVEL] [caller] ["message"] [key=value]`. Programs that embed etcd's Raft
/// library write this format.
bool takeBracketedColumns(std::string_view text, EtcdLine& line)
{
    const auto stamp = takePrefix(text, "[") ? takeTimestamp(text) : std::nullopt;
    FormatScanner scan;
    if (!stamp || !scan(text, "] [%s] [%s] [")) {
        return false;
    }
    line.stamp = stamp;
    line.isFatal = scan.field(0) == "FATAL" || scan.field(0) == "PANIC";
    text = scan.rest();
    const std::string_view closing = takePrefix(text, "\"") ? "\"]" : "]";
    line.text = text.substr(0, text.find(closing));
    if (const auto fields = textAfter(text, closing); !fields.empty()) {
        line.own = fmt::format("{}{}", line.text, fields);
    }
    return true;
}

EtcdLine splitEtcdText(std::string_view text)
{
    EtcdLine line;
    if (takeBracketedColumns(text, line)) {
        return line;
    }
    auto rest = text;
    takePrefix(rest, "raft");
    rest = withoutIndent(rest);
    if ((line.stamp = takeTimestamp(rest))) {
        text = withoutIndent(rest);
        if (FormatScanner scan; scan(text, "%s %s[%d]: ") && !containsText(scan.field(1), " ")) {
            text = scan.rest(); // skips the journal's "host program[pid]: "
        }
    }
    if (!line.stamp || !takeEtcdColumns(text, line)) {
        takeEtcdLabels(text, line);
    }
    return line;
}

std::size_t beginningOfEtcdLine(std::string_view text)
{
    text = text.substr(0, longestPrefix);
    if (text.starts_with('{') || text.starts_with("raft2")) {
        return 0;
    }
    for (auto at = text.find(" | ", 1); at != std::string_view::npos;
         at = text.find(" | ", at + 1)) {
        if (containsText("DINWEC", text.substr(at - 1, 1)) && (at == 1 || text[at - 2] == ' ')) {
            return std::min(at > 1 ? timestampEndingAt(text, at - 2) : 0, at - 1);
        }
    }
    if (const auto json = findJsonObject(text, R"("level")"); json != std::string_view::npos) {
        return json;
    }
    for (const std::string_view level : {" INFO: ", " WARN: ", "\tinfo\t", "\twarn\t"}) {
        const auto at = text.find(level);
        if (const auto stamp = at != std::string_view::npos ? timestampEndingAt(text, at) : at;
            stamp != std::string_view::npos) {
            return text.substr(0, stamp).ends_with("raft") ? stamp - 4 : stamp;
        }
    }
    return 0;
}

std::optional<EtcdLine> splitEtcdLine(const TextLine& given, JsonTree& tree)
{
    const auto text = withoutIndent(given.text);
    if (text.starts_with('{')) {
        return splitEtcdJson(text, tree);
    }
    auto line = splitEtcdText(text);
    if (line.stamp && line.text.starts_with('[') && isHashicorpLevel(line.text)) {
        return std::nullopt;
    }
    if (line.isFatal || parseEtcdRaftLine(line.text)) {
        return line;
    }
    // Keep a line of another logger if it has a timestamp with a date. A time without a date may be
    // just a part of the message.
    if (const auto stamp = line.stamp || given.stamp ? std::nullopt : findTimestamp(text);
        stamp && stamp->since == Timestamp::Origin::Epoch) {
        line.stamp = stamp;
    }
    // Another logger may have put its own prefix before the Raft library's message.
    const auto cue = line.text.substr(0, longestPrefix).find(" at term ");
    for (std::size_t at = 1; cue != std::string_view::npos && at < cue; ++at) {
        if (containsText(" :\"", line.text.substr(at - 1, 1))) {
            const auto sentence = parseEtcdRaftLine(line.text.substr(at));
            if (sentence && sentence->subject.size() >= shortestId) {
                line.text.remove_prefix(at);
                return line;
            }
        }
    }
    return line.stamp || given.stamp || line.text.starts_with("[WARNING] ") ? std::optional(line)
                                                                            : std::nullopt;
}

/// Removes the writer's id from the start of a message. The lane already identifies the writer, and
/// the id would use up the space for the message in the timeline.
std::string_view withoutEtcdSubject(std::string_view text, std::string_view subject)
{
    auto rest = text;
    takePrefix(rest, "raft.node: ");
    return takePrefix(rest, subject) && takePrefix(rest, " ") ? rest : text;
}

/// Returns the step of etcd's startup that the line reports, from 1 to 4, or 0 for any other line.
int stageOfEtcdStart(std::string_view text)
{
    constexpr std::array<std::pair<std::string_view, int>, 8> stages{
        {{"etcd Version: ", 1},
         {"Running: ", 1},
         {"server has been already initialized", 2},
         {"configuring peer listeners", 3},
         {"starting member ", 4},
         {"restarting member ", 4},
         {"starting local member", 4},
         {"restarting local member", 4}}};
    const auto* stage = std::ranges::find_if(
        stages, [&](const auto& each) { return text.starts_with(each.first); });
    return stage != stages.end() ? stage->second : 0;
}

class EtcdReader
{
public:
    explicit EtcdReader(MemberLogImporter& log)
        : m_log(log)
    {
    }

    bool read(const TextLine& given, MemberLine& line)
    {
        auto split = splitEtcdLine(given, m_tree);
        if (!split || split->package == "etcd-client") {
            return false;
        }
        auto& stream = m_streams[line.stream];
        auto sentence = parseEtcdRaftLine(split->text);
        if (split->stamp) {
            m_journalClock.calibrate(given, *split->stamp);
        }
        line.stamp = split->stamp ? split->stamp : m_journalClock.stampOf(given);
        if (sentence) {
            stream.program = given.program;
        }
        line.text = split->own.empty() ? split->text : m_log.storeText(std::move(split->own));
        line.text = sentence ? withoutEtcdSubject(line.text, sentence->subject) : line.text;
        line.topic = sentence ? "raft" : split->package;
        line.isForeign = isSystemdLine(given)
            || (!sentence && !split->isFatal && !containsText(given.program, "etcd")
                && !containsText(given.source, "etcd"));
        line.node = memberOf(sentence ? sentence->subject : split->member);
        readNames(*split, line, stream);
        if (const auto stage = stageOfEtcdStart(split->text); stage != 0) {
            line.starts = stream.stage == 0 || stage <= stream.stage;
            stream.stage = stage;
            stream.isStarting = true;
        }
        // An excerpt may begin in the middle of a startup, after the lines that stageOfEtcdStart()
        // knows.
        line.starts = line.starts
            || (stream.stage == 0 && !stream.hasTerm
                && split->text.starts_with("now serving peer/client/metrics"));
        stream.isStarting = stream.isStarting || split->text.starts_with("starting etcd server");
        stream.first = stream.first ? stream.first : line.stamp;
        if (sentence) {
            readSentence(*sentence, line, stream);
        } else {
            readClue(split->isFatal.value_or(false) ? EtcdClue{ElectionClue::Fatal}
                         : line.isForeign && !given.program.empty()
                         ? EtcdClue{readHostJournalClue(given, stream.program)}
                         : readEtcdClue(line.text),
                     line, stream);
        }
        return true;
    }

private:
    struct Stream
    {
        int stage = 0; ///< the step of the current startup, or 0; see stageOfEtcdStart()
        std::string_view name{}; ///< the name of the member that is starting
        bool isStarting = false; ///< true during a startup, until the member begins to serve
        bool serves = false; ///< true once the member has logged "published" or "ready to serve"
        bool hasTerm = false;
        std::optional<Timestamp> first{};
        std::string program{}; ///< the program that logs Raft's lines, as the journal names it
        NodeId member{}; ///< the member id in the newest line that has an id
    };

    /// Attaches the clue to the line. Ignores membership changes during a startup, because a
    /// starting member logs all earlier changes again.
    void readClue(const EtcdClue& read, MemberLine& line, const Stream& stream)
    {
        const bool hasRun = stream.serves
            || (line.stamp && stream.first
                && line.stamp->time - stream.first->time > std::chrono::seconds(10));
        const bool isChange = read.clue == ElectionClue::Added
            || (read.clue == ElectionClue::Removed && !read.peer.empty());
        if (read.clue == ElectionClue::None
            || (isChange && (stream.isStarting || (read.clue == ElectionClue::Added && !hasRun)))) {
            return;
        }
        line.meaning = &m_log.newMeaning();
        line.meaning->facts.clue = read.clue;
        line.meaning->facts.peer = memberOf(read.peer);
    }

    void readVoters(std::string_view voters)
    {
        std::vector<NodeId> members;
        for (FormatScanner scan; members.size() < limits::lanes && scan(voters, "%d");
             voters = withoutIndent(scan.rest())) {
            members.push_back(m_log.member(fmt::format("{:x}", scan.number(0))));
        }
        m_log.addConfiguration(members);
    }

    NodeId memberOf(std::string_view id) { return id == "0" ? NodeId() : m_log.member(id); }

    void readNames(const EtcdLine& split, MemberLine& line, Stream& stream)
    {
        FormatScanner scan;
        auto cluster = split.cluster;
        auto text = split.text;
        if (takePrefix(text, "name = ") || !split.name.empty()) {
            stream.name = split.name.empty() ? text : split.name;
        }
        const bool restarts = takePrefix(text, "re");
        if (scan(text, "starting member %x in cluster %x")) {
            line.node = memberOf(scan.field(0));
            cluster = scan.field(1);
        }
        if (line.node && stream.stage != 0 && !stream.name.empty()) {
            m_log.setName(line.node, std::exchange(stream.name, {}));
        }
        m_log.setCluster(line.node, cluster);
        if (!restarts
            && (text.starts_with("starting member ")
                || text.starts_with("starting local member"))) {
            line.startsEmpty = true;
            line.cluster = m_log.storeText(std::string(cluster));
        }
        if (line.text.starts_with("published ") || line.text.starts_with("ready to serve ")) {
            stream.isStarting = false;
            stream.serves = true;
        }
        // The "published" line has the member's id only in the JSON format. Otherwise, use the last
        // id of this stream.
        if (line.text.starts_with("published ") && scan(textAfter(line.text, "{Name:"), "%s")) {
            m_log.setName(line.node ? line.node : stream.member,
                          scan.field(0).substr(0, scan.field(0).find('}')));
        }
        stream.member = line.node ? line.node : stream.member;
    }

    void readSentence(EtcdRaftLine& read, MemberLine& line, Stream& stream)
    {
        auto& sentence = m_log.newMeaning() = std::move(read.meaning);
        auto& facts = sentence.facts;
        line.meaning = &sentence;
        facts.peer = memberOf(read.peer);
        facts.vote = read.vote ? std::optional(memberOf(*read.vote)) : std::nullopt;
        facts.leader = read.leader ? std::optional(memberOf(*read.leader)) : std::nullopt;
        facts.lostLeader = memberOf(read.lostLeader);
        readVoters(read.voters);
        stream.isStarting = stream.isStarting || read.boots;
        stream.hasTerm = stream.hasTerm || facts.term;
        if (read.boots && stream.stage == 0) {
            markStart(line);
            line.startsEmpty = facts.term == 0U && facts.lastIndex == 0U;
        }
        if (facts.term && facts.role != RaftRole::Follower) {
            stream.stage = 0;
        }
        // Old versions of etcd log the sender of any message with a higher term as their leader.
        // Ignore that leader unless the message is of a type that only leaders send.
        auto& doubted = m_doubted[line.node];
        if (sentence.arrow == RaftLineMeaning::MessageEvent::Receives && !sentence.ignored) {
            const bool leads = sentence.message == "AppendEntries"
                || sentence.message == "Heartbeat" || sentence.message == "InstallSnapshot";
            doubted = {leads ? NodeId() : facts.peer, facts.ballot.value_or(0)};
        } else if (facts.leader == doubted.first && facts.term == doubted.second) {
            facts.leader.reset();
        }
    }

    /// Marks the first line of a node's startup. The library logs "became follower" before its
    /// "newRaft" line, so that earlier line is marked if it exists.
    void markStart(MemberLine& line)
    {
        auto& lines = m_log.lines();
        constexpr std::size_t searched = 20;
        for (std::size_t back = 1; back <= std::min(searched, lines.size()); ++back) {
            auto& earlier = lines[lines.size() - back];
            if (earlier.node == line.node && earlier.meaning != nullptr) {
                const auto& facts = earlier.meaning->facts;
                if (facts.role == RaftRole::Follower && facts.term == line.meaning->facts.term) {
                    earlier.starts = true;
                    return;
                }
                break;
            }
        }
        line.starts = true;
    }

    MemberLogImporter& m_log;
    JournalClock m_journalClock;
    JsonTree m_tree;
    std::map<std::uint32_t, Stream> m_streams;
    std::map<NodeId, std::pair<NodeId, std::uint64_t>> m_doubted;
};

} // namespace

FormatMatch recogniseEtcd(const InputFile& input)
{
    constexpr std::array<std::string_view, 5> packages{"etcdserver", "rafthttp", "etcdmain",
                                                       "embed", "mvcc"};
    JsonTree tree;
    const auto isOfEtcd = [&](TextLine given) {
        given.text.remove_prefix(beginningOfEtcdLine(given.text));
        const auto line = splitEtcdLine(given, tree);
        const auto sentence = line ? parseEtcdRaftLine(line->text) : std::nullopt;
        return (sentence
                && (sentence->subject.size() >= shortestId || sentence->boots
                    || containsText(line->text, " Msg")))
            || (line && line->isFatal && std::ranges::contains(packages, line->package));
    };
    LineIterator lines(input.head());
    std::string room;
    for (TextLine given; lines.next(given);) {
        if (isOfEtcd(stripWrappers(given, room))) {
            return FormatMatch::Sure;
        }
    }
    return input.text.size() > input.head().size()
            && (anyLineWith(input.text, " at term ", isOfEtcd)
                || anyLineWith(input.text, "etcdserver", isOfEtcd))
        ? FormatMatch::Sure
        : FormatMatch::No;
}

bool readEtcdLines(MemberLogImporter& log)
{
    EtcdReader reader(log);
    return log.read(beginningOfEtcdLine, [&](const TextLine& given, MemberLine& line) {
        return reader.read(given, line);
    });
}

Result<std::vector<ImportedRun>> readEtcd(const ImportJob& job)
{
    MemberLogImporter log(job);
    return readEtcdLines(log) ? log.finish("a log of etcd") : cancelled();
}

} // namespace lightcone::real::logs
