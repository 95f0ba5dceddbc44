#include "engine/real/logs/hashicorp/hashicorp.h"

#include "engine/core/ascii.h"
#include "engine/real/logs/hashicorp/hashicorp_clues.h"
#include "engine/real/logs/input/json_line.h"
#include "engine/real/logs/input/systemd.h"
#include "engine/real/logs/json/json_tree.h"
#include "engine/real/logs/members/format_scanner.h"

#include <algorithm>
#include <fmt/format.h>
#include <set>

namespace lightcone::real::logs {

namespace {

/// A log line of a program that uses hashicorp/raft, split into its parts.
struct HashicorpLine
{
    std::optional<Timestamp> stamp{};
    std::string_view module{};
    std::string_view text{};

    std::string own{}; ///< the text built from a JSON line; replaces `text` unless empty

    /// Returns true if the line comes from the Raft library. A program may give the library's
    /// logger any name, so typical messages count too.
    [[nodiscard]] bool showsRaft() const
    {
        const std::string_view message = own.empty() ? text : own;
        return module == "raft" || module.ends_with(".raft")
            || message.starts_with("initial configuration: index=")
            || (message.starts_with("entering ") && containsText(message, "=\"Node at "));
    }
};

/// Parses a JSON line, and rebuilds its message as the text format would print it.
std::optional<HashicorpLine> splitHashicorpJson(std::string_view text, JsonTree& tree)
{
    const auto read = tree.read(text);
    if (!read || !read->isComplete() || !(*read)["@message"]) {
        return std::nullopt;
    }
    const auto json = *read;

    HashicorpLine line{parseTimestamp(json["@timestamp"].raw()),
                       json["@module"].raw(),
                       {},

                       json["@message"].text()};
    const auto* gap = ": ";
    for (const auto field : json) {
        if (field.name().starts_with('@') || field.raw() == "{}") {
            continue;
        }
        const auto value = field["ID"]
            ? fmt::format("{{Voter {} {}}}", field["ID"].raw(), field["Address"].raw())
            : field["IP"] ? fmt::format("{}:{}", field["IP"].raw(), field["Port"].raw())
                          : field.text();
        const auto* quote = containsText(value, " ") ? "\"" : "";
        fmt::format_to(std::back_inserter(line.own), "{}{}={}{}{}", std::exchange(gap, " "),
                       field.name(), quote, value, quote);
    }
    return line;
}

std::optional<HashicorpLine> splitHashicorpLine(const TextLine& given, JsonTree& tree)
{
    auto text = withoutIndent(given.text);
    if (text.starts_with('{')) {
        return splitHashicorpJson(text, tree);
    }
    HashicorpLine line{takeTimestamp(text)};
    FormatScanner scan;
    if (!isHashicorpLevel(withoutIndent(text)) || !scan(withoutIndent(text), "[%s]")) {
        line.text = given.text;
        return given.text.starts_with("==> ") ? std::optional(line) : std::nullopt;
    }

    line.text = withoutIndent(scan.rest());
    if (scan(line.text, "%s: ") && !containsText(scan.field(0), " ")) {
        line.module = scan.field(0);
        line.text = scan.rest();
    }
    return line;
}

std::size_t beginningOfHashicorpLine(std::string_view text)
{
    text = text.substr(0, longestPrefix);
    if (text.starts_with('{')) {
        return 0;
    }
    for (auto at = text.find('['); at != std::string_view::npos; at = text.find('[', at + 1)) {
        if (isHashicorpLevel(text.substr(at))) {
            auto rest = text;
            const auto end = text.substr(0, at).find_last_not_of(' ') + 1;
            return takeTimestamp(rest) && text.size() - rest.size() == end
                ? 0
                : std::min(timestampEndingAt(text, end), at);
        }
    }
    const auto json = findJsonObject(text, "\"@");
    return json != std::string_view::npos ? json : 0;
}

/// Returns "Nomad", "Consul" or "Vault", according to the journal's program name or else the
/// logger's module. Returns an empty string if neither identifies the product.
std::string_view hashicorpProduct(std::string_view program, std::string_view module)
{
    constexpr std::array<std::pair<std::string_view, std::string_view>, 6> beginnings{
        {{"nomad", "Nomad"},
         {"consul", "Consul"},
         {"vault", "Vault"},
         {"agent.server", "Consul"},
         {"storage.raft", "Vault"},
         {"core.cluster", "Vault"}}};
    // Nomad has modules whose names begin with "consul" and "vault", so these prove nothing.
    const bool isOwn = !module.starts_with("consul") && !module.starts_with("vault");
    for (const auto name : {program, isOwn ? module : std::string_view()}) {
        for (const auto& [beginning, product] : beginnings) {
            if (name.starts_with(beginning)) {
                return product;
            }
        }
    }
    return {};
}

/// Returns the term in "term=3", or in "in term 3" as old versions write it.
std::optional<std::uint64_t> hashicorpTerm(std::string_view text)
{
    FormatScanner scan;
    return scan(hashicorpField(text, "term"), "%d") || scan(textAfter(text, " in term "), "%d")
        ? std::optional(scan.number(0))
        : std::nullopt;
}

class HashicorpReader
{
public:
    HashicorpReader(MemberLogImporter& log, bool preVotes)
        : m_log(log)
        , m_preVotes(preVotes)
    {
    }

    bool read(const TextLine& given, MemberLine& line)
    {
        auto split = splitHashicorpLine(given, m_tree);
        if (!split) {
            return readUnitChange(given, line);
        }
        const bool isRaft = split->showsRaft();
        if (split->stamp) {
            m_journalClock.calibrate(given, *split->stamp);
        }
        line.stamp = split->stamp ? split->stamp : line.stamp;
        line.text = split->own.empty() ? split->text : m_log.storeText(std::move(split->own));
        m_log.assignToProduct(line, hashicorpProduct(given.program, split->module));
        if (isRaft) {
            m_raftModules.emplace(split->module);
            if (m_programs.size() < maxPrograms) {
                m_programs.emplace(given.program);
            }
        }
        line.topic = m_raftModules.contains(split->module) ? "raft" : split->module;
        auto& stream = m_streams[line.stream];
        if (std::exchange(stream.block, line.block) != line.block) {
            stream.campaignTerm.reset();
        }
        readNames(line, stream);
        m_lower.assign(line.text.substr(0, longestPrefix));
        std::ranges::transform(m_lower, m_lower.begin(), ascii::toLower);
        const bool isOfLibrary = line.topic == "raft";
        line.starts = isOfLibrary && m_lower.starts_with("initial configuration");
        if (line.starts) {
            stream = {.joins = true, .block = line.block};
            line.startsEmpty = containsText(m_lower, "index=0");
        }
        RaftLineMeaning sentence;
        if ((isOfLibrary
             && (readRole(line.text, sentence, stream) || readCampaign(line.text, sentence)
                 || readRefusal(line.text, sentence)))
            || readClue(line.text, sentence.facts, stream)) {
            line.meaning = &(m_log.newMeaning() = std::move(sentence));
        }
        return true;
    }

private:
    struct Stream
    {
        bool joins = false; ///< true if the next logged gossip join is the writer's own
        std::optional<std::uint64_t> campaignTerm{}; ///< the term of the writer's last campaign
        std::uint32_t block = 0;
        NodeId own{}; ///< the member that writes this stream
        NodeId gossipName{}; ///< the writer's gossip name, until a line gives its address
    };

    /// Reads a line in which systemd reports a change of a unit. Accepts only units of programs
    /// that have logged lines of the Raft library.
    bool readUnitChange(const TextLine& given, MemberLine& line)
    {
        const auto change = unitChangeIn(given);
        const auto program = std::ranges::find_if(
            m_programs, [&](const auto& each) { return change && change->isNamedAfter(each); });
        if (!change || program == m_programs.end()) {
            return false;
        }
        line.stamp = m_journalClock.stampOf(given);
        line.text = given.text;
        line.isForeign = true;
        m_log.assignToProduct(line, hashicorpProduct(*program, {}));
        if (const auto clue = clueOf(*change); clue != ElectionClue::None) {
            line.meaning = &m_log.newMeaning();
            line.meaning->facts.clue = clue;
        }
        return true;
    }

    bool readClue(std::string_view text, RaftFacts& facts, const Stream& stream)
    {
        FormatScanner scan;
        if (m_lower.starts_with("voting for self") || m_lower.starts_with("pre-voting for self")) {
            const auto id = hashicorpField(text, "id");
            m_log.merge(m_log.member(id), stream.own);
            return false;
        }
        // Gossip lines call a server by its name. They are usable only if another line has linked
        // that name to the server's address.
        if (auto name = textAfter(text, "ew leader elected: "); !name.empty()) {
            takePrefix(name, "payload=");
            const auto leader = m_log.aliased(name.substr(0, name.find(' ')));
            facts.leader = leader ? std::optional(leader) : std::nullopt;
            return facts.leader.has_value();
        }
        if (scan(text, "memberlist: Suspect %s has failed")) {
            facts.peer = m_log.aliased(scan.field(0));
            facts.clue = ElectionClue::Unreachable;
            return static_cast<bool>(facts.peer);
        }
        const auto [clue, peer] = readHashicorpClue(text, m_lower);
        facts.clue = clue;
        facts.peer = m_log.member(peer);
        return clue != ElectionClue::None;
    }

    /// Reads a heartbeat timeout, and the last leader that the line names. Old versions name no
    /// leader. An empty name means that the node had no leader, so no heartbeat was missed.
    void readTimeout(std::string_view text, RaftFacts& facts)
    {
        FormatScanner scan;
        auto last = hashicorpField(text, "last-leader-addr");
        last = last.empty() ? hashicorpField(text, "last-leader") : last;
        last = scan(text, "Heartbeat timeout from \"%s\"") ? scan.field(0) : last;
        facts.lostLeader = m_log.member(last);
        if (!last.empty()
            || (!containsText(text, "last-leader") && !containsText(text, " from "))) {
            facts.clue = ElectionClue::NoHeartbeat;
        }
    }

    /// Links the names that the line gives to one member. The library calls a member by its address
    /// or its id, and the program calls the member by a node name.
    void readNames(MemberLine& line, Stream& stream)
    {
        FormatScanner scan;
        const auto text = line.text;
        if (scan(textAfter(text, "Node at "), "%s [") && !scan.field(0).starts_with("0.0.0.0:")
            && !scan.field(0).starts_with("[::]:") && !scan.field(0).starts_with(':')) {
            line.node = m_log.member(scan.field(0));
            m_log.alias(std::exchange(stream.gossipName, {}), line.node);
            stream.own = line.node;
        }
        std::vector<NodeId> members;
        for (auto rest = textAfter(text, " ID:"); scan(rest, "%s Address:%s}");
             rest = textAfter(scan.rest(), " ID:")) {
            members.push_back(m_log.member(scan.field(1)));
            m_log.alias(m_log.member(scan.field(0)), members.back());
        }
        m_log.addConfiguration(members);
        if (scan(textAfter(text, "{Voter "), "%s %s}")) {
            m_log.alias(m_log.member(scan.field(0)), m_log.member(scan.field(1)));
        }
        constexpr std::array<std::pair<std::string_view, std::string_view>, 4> pairs{
            {{"from", "address"},
             {"leader-id", "leader-address"},
             {"last-leader-id", "last-leader-addr"},
             {"server-id", "server-addr"}}};
        for (const auto& [id, address] : pairs) {
            if (const auto found = hashicorpField(text, address);
                line.topic == "raft" && !found.empty()) {
                m_log.alias(m_log.member(hashicorpField(text, id)), m_log.member(found));
            }
        }
        const auto callServer = [&](std::string_view name, std::string_view address) {
            takePrefix(address, "tcp/");
            m_log.alias(m_log.member(name), m_log.member(address));
            m_log.setName(m_log.member(address), name.substr(0, name.find('.')));
        };
        if (scan(hashicorpField(text, "server"), "%s (Addr: %s)")) {
            callServer(scan.field(0), scan.field(1));
        } else if (text.starts_with("adding server: ")) {
            callServer(hashicorpField(text, "name"), hashicorpField(text, "addr"));
        }
        // Identify the writer by its gossip join only if no line gives its address, as in the JSON
        // format.
        stream.joins = stream.joins && !line.node;
        if (stream.joins && scan(textAfter(text, "EventMemberJoin: "), "%s ")) {
            stream.joins = false;
            line.node = stream.gossipName = m_log.member(scan.field(0));
            m_log.setName(line.node, scan.field(0).substr(0, scan.field(0).find('.')));
        }
    }

    bool readRole(std::string_view text, RaftLineMeaning& sentence, Stream& stream)
    {
        auto& facts = sentence.facts;
        const auto term = hashicorpTerm(text);
        if (containsText(m_lower, "entering follower state")) {
            auto leader = hashicorpField(text, "leader-address");
            leader = leader.empty() ? hashicorpField(text, "leader") : leader;
            FormatScanner scan;
            leader = scan(textAfter(text, "(Leader: \""), "%s\"") ? scan.field(0) : leader;
            facts.role = RaftRole::Follower;
            facts.leader = m_log.member(leader);
        } else if (containsText(m_lower, "entering candidate state")) {
            // The line has the term that the node campaigns for. During a pre-vote, the node is
            // still in the previous term.
            const bool asksFirst = m_preVotes && term > 0U;
            facts.role = asksFirst ? RaftRole::PreCandidate : RaftRole::Candidate;
            facts.term = asksFirst ? std::optional(term.value_or(1) - 1) : term;
            facts.leader = NodeId();
            facts.ballot = stream.campaignTerm = term;
        } else if (m_lower.starts_with("pre-vote successful")) {
            facts.role = RaftRole::Candidate;
            // The line has the term of a pre-vote response, which may be lower than the campaign's
            // term.
            facts.term = stream.campaignTerm == term ? term : std::nullopt;
        } else if (m_lower.starts_with("election won")) {
            facts.role = RaftRole::Leader;
            facts.term = term;
        } else if (containsText(m_lower, "entering leader state")) {
            facts.role = RaftRole::Leader;
        }
        return facts.role.has_value();
    }

    bool readCampaign(std::string_view text, RaftLineMeaning& sentence)
    {
        auto& facts = sentence.facts;
        FormatScanner scan;
        const auto from =
            scan(text, "Vote granted from %s ") ? scan.field(0) : hashicorpField(text, "from");
        facts.preVote = containsText(m_lower, "pre-vote");
        if (m_lower.starts_with("asking for ")) {
            facts.action = analysis::checkers::raft::Action::RequestVote;
            sentence.arrow = RaftLineMeaning::MessageEvent::SendsVoteRequest;
        } else if (m_lower.starts_with("vote granted") || m_lower.starts_with("pre-vote granted")) {
            // Only grants are read, because "pre-vote denied" is also logged for an unreachable
            // member.
            facts.action = analysis::checkers::raft::Action::ReceiveGrant;
            sentence.arrow = RaftLineMeaning::MessageEvent::ReceivesVote;
        } else if (containsText(m_lower, "reached, starting election")
                   || containsText(m_lower, "reached, restarting election")) {
            facts.action = analysis::checkers::raft::Action::Campaign;
            if (m_lower.starts_with("heartbeat")) {
                readTimeout(text, facts);
            }
            return true;
        } else {
            return false;
        }
        facts.peer = m_log.member(from.substr(0, from.find_last_not_of('.') + 1));
        facts.ballot = hashicorpTerm(text);
        facts.term = facts.preVote ? std::nullopt : facts.ballot;
        return true;
    }

    bool readRefusal(std::string_view text, RaftLineMeaning& sentence)
    {
        constexpr std::array<std::pair<std::string_view, std::string_view>, 5> reasons{
            {{"we have a leader", "it still had a leader"},
             {"last term is greater", "its own log ends in a later term"},
             {"last index is greater", "its own log is longer"},
             {"not in configuration", "the candidate is no member"},
             {"not a voter", "the candidate is no voter"}}};
        const auto* reason = std::ranges::find_if(
            reasons, [&](const auto& each) { return containsText(m_lower, each.first); });
        if (!m_lower.starts_with("rejecting ") || reason == reasons.end()) {
            return false;
        }
        FormatScanner scan;
        auto from = hashicorpField(text, "from");
        from = from.empty() ? hashicorpField(text, "candidate") : from;
        from = scan(text, "Rejecting vote request from %s ") ? scan.field(0) : from;
        sentence.arrow = RaftLineMeaning::MessageEvent::ReceivesVoteRequest;
        sentence.facts.action = analysis::checkers::raft::Action::Refuse;
        sentence.facts.peer = m_log.member(from);
        sentence.facts.why = reason->second;
        return true;
    }

    static constexpr std::size_t maxPrograms = 16;

    MemberLogImporter& m_log;
    JournalClock m_journalClock;
    std::set<std::string> m_programs; ///< the journal's names for the programs that use the library
    bool m_preVotes;
    JsonTree m_tree;
    std::string m_lower;
    std::set<std::string_view> m_raftModules;
    std::map<std::uint32_t, Stream> m_streams;
};

} // namespace

FormatMatch recogniseHashicorp(const InputFile& input)
{
    constexpr std::array<std::string_view, 9> parts{"entering ",
                                                    "nitial configuration",
                                                    "ejecting vote request",
                                                    "ailed to contact",
                                                    "eartbeat timeout",
                                                    "ailed to heartbeat",
                                                    "lection timeout reached",
                                                    "ipelining replication",
                                                    "ailed to make "};
    JsonTree tree;
    const auto isOfLibrary = [&](TextLine given) {
        given.text.remove_prefix(beginningOfHashicorpLine(given.text));
        const auto line = splitHashicorpLine(given, tree);
        return line
            && (line->module.starts_with("agent.server") || line->module.starts_with("nomad.")
                || line->module.ends_with("storage.raft")
                || (line->showsRaft() && std::ranges::any_of(parts, [&](auto part) {
                        return containsText(line->text, part) || containsText(line->own, part);
                    })));
    };
    LineIterator lines(input.head());
    std::string room;
    for (TextLine given; lines.next(given);) {
        if (isOfLibrary(stripWrappers(given, room))) {
            return FormatMatch::Sure;
        }
    }
    return input.text.size() > input.head().size()
            && (anyLineWith(input.text, "raft: ", isOfLibrary)
                || anyLineWith(input.text, "\"@module\"", isOfLibrary))
        ? FormatMatch::Sure
        : FormatMatch::No;
}

bool isHashicorpLevel(std::string_view text)
{
    constexpr std::array<std::string_view, 6> levels{"[TRACE]", "[DEBUG]", "[INFO]",
                                                     "[WARN]",  "[ERR]",   "[ERROR]"};
    return std::ranges::any_of(levels, [&](auto level) { return text.starts_with(level); });
}

bool readHashicorpLines(MemberLogImporter& log)
{
    const bool preVotes = std::ranges::any_of(log.job().inputs, [](const InputFile& input) {
        return anyLineWith(input.text, "pre-vote", [](const TextLine& line) {
            return containsText(line.text, "pre-vote successful")
                || containsText(line.text, "pre-vote campaign")
                || containsText(line.text, "pre-vote request")
                || containsText(line.text, "for pre-vote");
        });
    });
    HashicorpReader reader(log, preVotes);
    return log.read(beginningOfHashicorpLine, [&](const TextLine& given, MemberLine& line) {
        return reader.read(given, line);
    });
}

Result<std::vector<ImportedRun>> readHashicorp(const ImportJob& job)
{
    MemberLogImporter log(job);
    return readHashicorpLines(log) ? log.finish("a log of hashicorp/raft") : cancelled();
}

} // namespace lightcone::real::logs
