#include "engine/real/logs/text/leader_evidence.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace lightcone::real::logs {
namespace {

/// Returns a pattern for a node's number, with an optional word before it. Words for other numbers,
/// such as "term" or "index", are excluded.
std::string seenNode(std::string_view meaning)
{
    return fmt::format(
        R"([\[(<{{ :=#"]{{0,3}}(?:(?!term|t\d|ind|log|com|len)[a-z]{{1,9}}[ :=#_\[(-]{{0,2}})?)"
        R"((?<{}>\d{{1,5}})(?![.:]?\d))",
        meaning);
}

/// Returns a pattern for a node's number as the subject of a verb. The number must not be a term, a
/// source line number or a part of a timestamp.
std::string subjectNode(std::string_view meaning)
{
    return fmt::format(
        R"((?<!\d)(?<!\d[.:/])(?<!\.go:|\.cpp:|\.cc:|\.c:|\.py:|\.rs:|\.java:)(?<!\bT)(?<!term)(?<!term\W)(?<!term\W\W)(?<{}>\d{{1,5}}))"
        R"([^\w>=→-]{{0,4}}(?:(?:has|is|was|now|state|role|at|in|term\W{{0,2}}\d+|T\d+))"
        R"([^\w>=→-]{{1,3}}){{0,3}})",
        meaning);
}

std::optional<std::uint64_t> termIn(std::string_view text)
{
    std::uint64_t term = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), term);
    return read.ec == std::errc() && term > 0 ? std::optional(term) : std::nullopt;
}

constexpr std::string_view seenTerm =
    R"((?:(?<![a-z])(?:(?:args?\.|election|new|cur(?:rent)?|my)?_?term|(?-i:T))|任期))"
    R"((?:[^\w-]{0,4}| is\W{0,3}| to |为)(?<seenTerm>\d{1,9})\b(?!:\d\d:|-\d\d-))";

} // namespace

std::vector<MappingRule> indirectPhrases()
{
    const std::string term(seenTerm);
    const auto anyTerm = "(?=.*?" + term + ")";
    const auto candidate = seenNode("seenCandidate");
    const auto leader = seenNode("seenLeader");
    const std::string becomes =
        R"((?:bec[ao]m\w*|(?:chang|turn|switch|trans|conver|promot)\w*(?: \w+){0,3} ?(?:in)?to|)"
        R"(-+>|=+>|→|成为|变为|转为)\W{0,2}(?:the |a |new )*)";
    const auto win = "(?:(?:" + becomes
        + R"(|elected\W(?:as )?(?:the |new )*|当选)(?:leader\b|领导)|w[io]ns? (?:the )?elect))";
    const auto campaign = "(?:" + becomes + "c[ao]n?didate|"
        + R"((?:start|begin|initiat|launch)\w*\W(?:an? |the |new |leader )*(?:elect|vot)|)"
          R"((?:send|sent|broadcast)\w*\W(?:an? )?(?:request\W?vote|vote\W?request)|)"
          R"(\b(?:get|got) (?:a )?vote from|electionterm|(?:开始|发起)选举|请求投票))";
    const std::string request = R"((?:request\W?vote|vote\W?request|\bRV\b|election))";
    const std::string append = R"((?:append\W?entr|heart\W?beat|\bAE\b|\bHB\b))";
    const std::string from = R"(\w*(?: rpc| request| message| msg| received)*[^a-z]{1,30}from)";
    const std::string noAnswer = "(?i)^(?!.*(?:repl[yi]|respon))";
    // The first lookahead is cheap and rejects most lines.
    const std::string noVoter = R"((?i)^(?=.*(?:didate|elect|vot|选举|投票)))"
                                R"((?!.*(?:receiv|recv|reject|deny|denied|reset|\bgrant)))";
    const MeaningAssignment campaigns{"seenCandidate", std::string(ownNode)};
    const MeaningAssignment leads{"seenLeader", std::string(ownNode)};
    return {
        {"(?i)^(?=.*(?:lead|elect|领导))(?=.*?" + subjectNode("seenWinner") + win + ")(?:.*?" + term
         + ")?"},
        // These four patterns match RPC arguments, as Go and JSON print them.
        {"(?i)" + term + R"(\W{1,4}candidate_?(?:id)?)" + candidate},
        {"(?i)" + term + R"(\W{1,4}leader_?(?:id)?)" + leader},
        {R"((?i)\bcandidate_?id)" + candidate + anyTerm},
        {R"((?i)\bleader_?id)" + leader + R"(\W{1,4})" + term},
        {noAnswer + ".*?" + request + from + candidate + R"(\D{0,30}?)" + term},
        {R"((?i)(?:\bvoted?(?: granted| denied)?|\bvotes|投票) ?(?:for|to|给))" + candidate
         + R"((?: by\D{1,8}\d+)?\D{0,30}?)" + term},
        {noVoter + anyTerm + ".*?" + subjectNode("seenCandidate") + campaign},
        {noVoter + anyTerm + ".*?" + campaign, {campaigns}},
        {noAnswer + ".*?" + append + from + leader + R"((?:\D{0,30}?)" + term + ")?"},
        {R"((?i)(?<!not )(?<!no )\bleader(?:_?id)?(?: is| selected|\W? win\W+\w+ is)?\W{0,3})"
         R"((?:(?:S|n|node|server|peer|raft)\W?)?(?<seenLeader>\d{1,5})(?![.:]?\d))"},
        {R"((?i)(?:-> ?|\bas |\bis |我是|成为|状态\W{0,4})(?:the |a )?(?:leader\b|领导))"
         R"((?!\W{0,3}(?:false|\?|\d)))",
         {leads}},
    };
}

void LeaderEvidence::add(const ParsedLine& parsedLine, EventRef eventRef, std::string_view writer,
                         std::optional<RaftRole> role)
{
    const auto nodeOf = [&](MeaningSlot slot) {
        return identityOf(parsedLine[slot] == ownNode ? writer : parsedLine[slot]);
    };
    const auto note = [](std::vector<LeaderSighting>& claims,
                         const LeaderSighting& leaderSighting) {
        if (claims.size() < 2
            && !std::ranges::contains(claims, leaderSighting.node, &LeaderSighting::node)) {
            claims.push_back(leaderSighting);
        }
    };
    const auto line = static_cast<std::uint32_t>(parsedLine.line.number);
    if (!writer.empty()) {
        m_names.try_emplace(identityOf(writer), writer);
    }
    const auto ownTerm = termIn(parsedLine[MeaningSlot::Term]);
    const auto term = termIn(parsedLine[MeaningSlot::SeenTerm]);
    const auto winner = parsedLine.has(MeaningSlot::SeenWinner) ? nodeOf(MeaningSlot::SeenWinner)
        : role == RaftRole::Leader                              ? identityOf(writer)
                                                                : "";
    m_hasLeaderRole = m_hasLeaderRole || (role == RaftRole::Leader && !writer.empty());
    if (!winner.empty()) {
        const LeaderSighting claim{winner, eventRef, line};
        if (ownTerm && role == RaftRole::Leader && !writer.empty()) {
            m_hasRole = true;
            note(m_stated[*ownTerm], claim);
        }
        const auto won = parsedLine.has(MeaningSlot::SeenWinner) ? term : std::nullopt;
        if (won) {
            m_campaigns[winner].insert(*won);
        }
        m_leaders.erase(winner); // A win line may begin the node's second leadership.
        addLeader({winner, eventRef, line, won.has_value(), true}, won);
    } else if (const auto candidate = nodeOf(MeaningSlot::SeenCandidate);
               !candidate.empty() && term) {
        if (m_campaigns[candidate].insert(*term).second) {
            m_unclaimed.insert(candidate);
        }
    } else if (const LeaderSighting sighting{nodeOf(MeaningSlot::SeenLeader), eventRef, line,
                                             term.has_value()};
               !sighting.node.empty()) {
        // Where the nodes' lines name their writer, a line without one comes from another program.
        // For example, a test prints its variable "leader1".
        if (writer.empty() && !m_names.empty()) {
            return;
        }
        if (term && !role && parsedLine[MeaningSlot::SeenLeader] == ownNode) {
            note(m_stated[*term], sighting);
        }
        addLeader(sighting, term);
    }
}

/// Records a line that shows a leader. The line may have the writer's term instead of the leader's,
/// or may mention a leader long afterwards. So a term counts only if the leader has campaigned for
/// it. A line without a term counts only for the node's first leadership.
void LeaderEvidence::addLeader(LeaderSighting sighting, std::optional<std::uint64_t> term)
{
    const auto campaigns = m_campaigns.find(sighting.node);
    const bool hasCampaigned = campaigns != m_campaigns.end();
    if (term && !(hasCampaigned ? campaigns->second.contains(*term) : m_campaigns.empty())) {
        return;
    }
    const bool isFirst = m_leaders.insert(sighting.node).second;
    const bool isFresh = m_unclaimed.erase(sighting.node) > 0;
    if (!term && (!isFirst || !isFresh)) {
        return;
    }
    auto& claims = m_claims[term ? *term : *campaigns->second.rbegin()];
    const auto known = std::ranges::find(claims, sighting.node, &LeaderSighting::node);
    if (known == claims.end() && claims.size() < 2) {
        claims.push_back(std::move(sighting));
    } else if (known != claims.end() && sighting.hasOwnTerm && !known->hasOwnTerm) {
        *known = std::move(sighting);
    }
}

std::optional<analysis::checkers::Verdict> LeaderEvidence::contradiction() const
{
    for (const auto& [term, claims] : m_hasRole ? m_stated : m_claims) {
        if (claims.size() < 2) {
            continue;
        }
        const auto [first, second] =
            std::minmax(claims[0], claims[1], [](const LeaderSighting& a, const LeaderSighting& b) {
                return a.line < b.line;
            });
        const auto both = fmt::format("lines {} and {} may show two leaders of term {}", first.line,
                                      second.line, term);
        const EventId event(second.mark.value);
        // If a file holds several runs, each run has its own leader for the first terms.
        const bool mayBeSeveralRuns =
            m_followsRun || m_claims.empty() || term == m_claims.begin()->first;
        const bool isClear =
            (first.hasOwnTerm || first.isWin) && (second.hasOwnTerm || second.isWin);
        if (!m_hasRole && isClear && !m_campaigns.empty() && !mayBeSeveralRuns) {
            return analysis::checkers::Verdict::suspectWithDoubt(both, "their mapping is inferred",
                                                                 event);
        }
        if (!m_hasRole || first.hasOwnTerm || second.hasOwnTerm) {
            return analysis::checkers::Verdict::notChecked(
                both + ", but they do not say it clearly", event);
        }
    }
    return std::nullopt;
}

LeadersByTerm LeaderEvidence::leaders() const
{
    LeadersByTerm all;
    for (const auto& [term, claims] : m_claims) {
        for (const auto& claim : claims) {
            all[term].emplace(claim.node, claim.line);
        }
    }
    return all;
}

void LeaderEvidence::reportTo(RunBuilder& builder) const
{
    auto& verdict = builder.raftOptions().onLeaders;
    verdict = contradiction();
    // If leaders are known only indirectly, omit the summaries. They would wrongly say that no
    // winner is known.
    builder.raftOptions().summarises &= m_hasLeaderRole || m_claims.empty();
    if (verdict || m_hasRole || m_claims.empty()) {
        return;
    }
    verdict = analysis::checkers::Verdict::holds(m_claims.size());
    for (const auto& [term, claims] : m_claims) {
        const auto& claim = claims.front();
        if (const auto name = m_names.find(claim.node);
            !m_hasLeaderRole && claim.mark && name != m_names.end()) {
            builder.knownEpisodes().push_back(
                {claim.mark,
                 {explain::episodes::LoggedKind::Leads, builder.node(name->second),
                  claim.hasOwnTerm ? std::optional(term) : std::nullopt}});
        }
    }
    const auto& [term, claims] = *m_claims.begin();
    const auto& claim = claims.front();
    builder.report().remarks.push_back(
        fmt::format("Leaders are also inferred from campaigns and messages. By them, line {} shows "
                    "node {} as {}.",
                    claim.line, claim.node,
                    claim.hasOwnTerm ? fmt::format("the leader of term {}", term)
                                     : "a leader; its campaign stands for its term"));
}

} // namespace lightcone::real::logs
