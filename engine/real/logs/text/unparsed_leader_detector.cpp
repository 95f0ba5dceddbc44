#include "engine/real/logs/text/unparsed_leader_detector.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::logs {
namespace {

/// The number of letters that define a line's shape. Later letters often belong to a payload.
constexpr std::size_t lettersOfShape = 48;

/// Matches a term in any wording. The escaped bytes are the Chinese word for "term"; a byte search
/// is faster than a UTF-8 search.
constexpr std::string_view anyTerm =
    R"((?:(?<![A-Za-z])(?:(?i:(?:new|cur|current|my)?term)|T)|\xe4\xbb\xbb\xe6\x9c\x9f))"
    R"((?:[^\w-]{0,4}| is\W{0,3}| to )(\d{1,9})\b(?!:\d\d:|-\d\d-))";

std::uint64_t numberOfTerm(std::string_view text)
{
    std::uint64_t term = 0;
    std::from_chars(text.data(), text.data() + text.size(), term);
    return term;
}

/// Returns the line's shape: an FNV-1a hash of its first letters, which ignores all digits.
std::uint64_t shapeOfLine(std::string_view text)
{
    std::uint64_t hash = 0xcbf29ce484222325;
    std::size_t letters = 0;
    for (std::size_t at = 0; at < text.size() && letters < lettersOfShape; ++at) {
        if (const auto letter = static_cast<unsigned char>(text[at]); letter >= 'A') {
            hash = (hash ^ letter) * 0x100000001b3;
            ++letters;
        }
    }
    return hash;
}

/// The numbers in a line, apart from its term, times and source locations.
struct NumbersOfLine
{
    std::string_view subject{}; ///< the first number, if it is small and precedes the term
    std::size_t others = 0; ///< how many numbers are neither the writer nor `subject`
};

NumbersOfLine numbersOfLine(std::string_view text, std::string_view term, std::string_view writer)
{
    constexpr std::string_view digits = "0123456789";
    NumbersOfLine found;
    bool followsTerm = false;
    bool hasWriter = false;
    for (auto at = text.find_first_of(digits); at != text.npos;) {
        const auto word = text.substr(at, text.find_first_not_of("0123456789.:/-", at) - at);
        const auto number = word.substr(0, word.find_last_of(digits) + 1);
        const bool isPlain = number.find_first_not_of(digits) == number.npos
            && !text.substr(0, at).ends_with(".go:");
        if (number.data() == term.data()) {
            followsTerm = true;
        } else if (isPlain && writer.empty() && !followsTerm && number.size() <= 2) {
            writer = found.subject = number;
            hasWriter = true;
        } else if (isPlain && (number != writer || std::exchange(hasWriter, true))) {
            ++found.others;
        }
        at = text.find_first_of(digits, at + word.size());
    }
    return found;
}

} // namespace

std::string identityOf(std::string_view name)
{
    const auto digits = name.substr(name.find_last_not_of("0123456789") + 1);
    return std::string(digits.empty() ? name : digits);
}

UnparsedLeaderDetector::UnparsedLeaderDetector()
    : m_term(Pattern::compile(anyTerm, Pattern::Anchors::Text).value())
{
}

void UnparsedLeaderDetector::add(const ParsedLine& parsedLine, EventRef eventRef,
                                 std::string_view writer, std::optional<RaftRole> role)
{
    const auto text =
        parsedLine.has(MeaningSlot::Text) ? parsedLine[MeaningSlot::Text] : parsedLine.searched;
    auto written =
        parsedLine[parsedLine.has(MeaningSlot::Term) ? MeaningSlot::Term : MeaningSlot::SeenTerm];
    written = written.empty() && m_term.search(text) ? m_term.group(1U) : written;
    const auto term = numberOfTerm(written);
    const bool isRead = role || parsedLine.has(MeaningSlot::Started)
        || parsedLine.has(MeaningSlot::Crashed) || parsedLine.has(MeaningSlot::Vote)
        || parsedLine.has(MeaningSlot::SeenCandidate) || parsedLine.has(MeaningSlot::SeenLeader)
        || parsedLine.has(MeaningSlot::SeenWinner);
    m_unreadLines += !isRead || (role == RaftRole::Leader && term == 0) ? 1 : 0;
    if (!role && written.empty()) {
        return;
    }
    auto node = identityOf(writer);
    const auto numbers =
        isRead && !node.empty() ? NumbersOfLine() : numbersOfLine(text, written, node);
    node = node.empty() ? numbers.subject : node;
    if (const auto candidate = parsedLine[MeaningSlot::SeenCandidate];
        !role && !candidate.empty()) {
        role = RaftRole::Candidate;
        node = candidate == ownNode ? node : identityOf(candidate);
    }
    if (node.empty()) {
        return;
    }
    const auto line = static_cast<std::uint32_t>(parsedLine.line.number);
    auto& member = m_members[node];
    member.term = term > 0 ? term : member.term;
    member.role = role ? role : member.role;
    if (role == RaftRole::Candidate || member.campaign == 0) {
        member.campaign = term;
        m_showsCampaigns = m_showsCampaigns || role == RaftRole::Candidate;
    }
    if (role == RaftRole::Leader && member.term > 0 && !writer.empty()) {
        m_leaders[member.term].try_emplace(node, line);
    }
    if (!isRead) {
        // A campaign's line may have the term before the increment.
        const bool campaigns = member.role == RaftRole::Candidate && !writer.empty()
            && term >= member.campaign && term <= member.campaign + 1;
        m_unread[shapeOfLine(text)].try_emplace(
            {term, node},
            UnparsedLine{eventRef, line, campaigns, member.role.has_value(), numbers.others});
    }
}

/// Returns true if the unparsed line could be a claim of leadership. A claim follows a campaign. If
/// campaigns are unknown, the line must have a shape that leaders write, or few numbers besides the
/// node and the term.
bool UnparsedLeaderDetector::couldClaim(const UnparsedLine& unread,
                                        std::size_t leadersOfShape) const
{
    if (unread.campaigns || (m_showsCampaigns && unread.hasRole)) {
        return unread.campaigns;
    }
    return leadersOfShape > 3 || unread.numbers <= (m_showsCampaigns ? 0U : 2U);
}

/// Searches the unparsed lines for a possible second leader of a term. A second leader is rare, so
/// a line shape is harmless if non-leaders write it often. A shape is also harmless if it occurs in
/// term 0, or if a winner writes it before its win.
UnparsedLeaderDetector::Assessment
UnparsedLeaderDetector::assess(const LeadersByTerm& inferred) const
{
    auto leaders = m_leaders;
    leaders.insert(inferred.begin(), inferred.end());
    Assessment weighed{m_harmless};
    std::uint32_t first = 0;
    for (const auto& [shape, lines] : m_unread) {
        std::size_t ofLeaders = 0;
        std::size_t ofOthers = 0;
        std::uint64_t lastTerm = 0;
        bool precedesWin = m_harmless.contains(shape);
        for (const auto& [key, unread] : lines) {
            const auto& [term, node] = key;
            const auto led = leaders.find(term);
            if (led != leaders.end() && led->second.contains(node)) {
                ++ofLeaders;
                precedesWin = precedesWin || unread.line < led->second.at(node);
            } else {
                // If the term has no known leader, one writer may be its leader, so do not count
                // the first writer.
                ofOthers += led != leaders.end() || term == lastTerm ? 1 : 0;
                precedesWin = precedesWin || term == 0;
            }
            lastTerm = term;
        }
        if (precedesWin || ofOthers > 1 + ofLeaders / 4) {
            weighed.harmless.insert(shape);
            continue;
        }
        for (const auto& [key, unread] : lines) {
            const auto& [term, node] = key;
            const auto led = leaders.find(term);
            if (led != leaders.end() && !led->second.contains(node) && couldClaim(unread, ofLeaders)
                && (first == 0 || unread.line < first)) {
                first = unread.line;
                weighed.doubt = analysis::checkers::Verdict::notChecked(
                    fmt::format("node {} leads in term {}, and the unread line {} could be a "
                                "claim of node {} to it",
                                led->second.begin()->first, term, first, node),
                    EventId(unread.mark.value));
            }
        }
    }
    return weighed;
}

void UnparsedLeaderDetector::reportTo(RunBuilder& builder, const LeadersByTerm& inferred) const
{
    auto& options = builder.raftOptions();
    options.unreadLines = m_unreadLines;
    if (!options.onLeaders
        || options.onLeaders->status() == analysis::checkers::VerdictStatus::Holds) {
        if (auto doubt = assess(inferred).doubt) {
            options.onLeaders = std::move(doubt);
        }
    }
}

} // namespace lightcone::real::logs
