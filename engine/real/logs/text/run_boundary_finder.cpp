#include "engine/real/logs/text/run_boundary_finder.h"

#include <set>

namespace lightcone::real::logs {
namespace {

/// The min pause that can separate two runs. A cluster with a leader logs more often than this, if
/// it logs heartbeats at all.
constexpr Duration silenceBetweenRuns = std::chrono::seconds(2);

constexpr std::size_t linesAhead = 60;
constexpr std::size_t lookAheadCost = 30;
constexpr std::size_t maxCredit = 5 * lookAheadCost;

/// After writing this many lines since the first leader appeared, a node is assumed to know that
/// leader's term.
constexpr std::size_t linesToSettle = 5;

bool isSilence(const std::optional<Timestamp>& from, const std::optional<Timestamp>& to)
{
    return from && to && abs(to->time - from->time) >= silenceBetweenRuns + to->resolution;
}

bool hasRole(const ParsedLine& line, char initial)
{
    return line.has(MeaningSlot::Role) && (line[MeaningSlot::Role].front() | 0x20) == initial;
}

bool showsLeader(const ParsedLine& line)
{
    return hasRole(line, 'l') || line.has(MeaningSlot::SeenWinner)
        || line.has(MeaningSlot::SeenLeader);
}

std::string_view anyTermOf(const ParsedLine& line)
{
    const auto term = line[line.has(MeaningSlot::Term) ? MeaningSlot::Term : MeaningSlot::SeenTerm];
    return term.empty() ? term
                        : term.substr(std::min(term.find_first_not_of('0'), term.size() - 1));
}

} // namespace

RunBoundaryFinder::RunBoundaryFinder(const Mapping& mapping, LineReader reader)
    : m_unit(mapping.unit)
    , m_reader(std::move(reader))
    , m_termZero(
          Pattern::compile(R"((?<![A-Za-z{])(?:[Tt]erm|T)[ :=]{0,3}0\b)", Pattern::Anchors::Text)
              .value())
{
}

std::optional<Timestamp> RunBoundaryFinder::stampOf(const ParsedLine& line) const
{
    return line.has(MeaningSlot::Time) ? parseTimestamp(line[MeaningSlot::Time], m_unit)
                                       : line.line.stamp;
}

/// Returns true if the line shows a campaign. Indirect lines may mention a vote long after it was
/// cast, so they count only if the log has no candidate role.
bool RunBoundaryFinder::showsCampaign(const ParsedLine& line) const
{
    return m_hasCandidates ? hasRole(line, 'c') : line.has(MeaningSlot::SeenCandidate);
}

bool RunBoundaryFinder::isBackInTermZero(const ParsedLine& line)
{
    const auto node = m_linesSinceLeader.find(line[MeaningSlot::Node]);
    return node != m_linesSinceLeader.end() && node->second >= linesToSettle
        && m_termZero.search(line.searched);
}

RunBoundaryFinder::Boundary RunBoundaryFinder::lookAhead(LineIterator lines, bool followsSilence)
{
    std::set<std::string> inTermZero;
    std::optional<Timestamp> first;
    bool campaigns = false;
    bool isFirstElection = false;
    ParsedLine line;
    for (std::size_t i = 0; i < linesAhead && m_reader.read(lines, line); ++i) {
        const auto stamp = stampOf(line);
        first = first ? first : stamp;
        if (isSilence(first, stamp)) {
            break;
        }
        if (isBackInTermZero(line)) {
            inTermZero.emplace(line[MeaningSlot::Node]);
        }
        const auto term = anyTermOf(line);
        const bool isLater = !term.empty() && term != "0" && term != "1";
        campaigns = campaigns || showsCampaign(line);
        if (!isFirstElection && campaigns && isLater) {
            break;
        }
        isFirstElection = isFirstElection || (campaigns && term == "1");
        followsSilence = followsSilence && (campaigns || (!isLater && !showsLeader(line)));
        if (isFirstElection && (followsSilence || inTermZero.size() > 1)) {
            return followsSilence ? Boundary::Silence : Boundary::TermZero;
        }
    }
    return Boundary::None;
}

RunBoundaryFinder::Boundary RunBoundaryFinder::boundaryBefore(const ParsedLine& line,
                                                              const LineIterator& from)
{
    const auto stamp = stampOf(line);
    const bool followsSilence = isSilence(m_last, stamp);
    m_last = stamp ? stamp : m_last;
    auto boundary = Boundary::None;
    m_hasCandidates = m_hasCandidates || hasRole(line, 'c');
    m_credit = std::min(m_credit + 1, maxCredit);
    // Rate-limit lookAhead() with m_credit, because a role column says "candidate" in many lines.
    if (m_hasLeader
        && (followsSilence
            || (m_credit >= lookAheadCost && (showsCampaign(line) || isBackInTermZero(line))))) {
        m_credit -= std::min(m_credit, lookAheadCost);
        boundary = lookAhead(from, followsSilence);
    }
    if (boundary != Boundary::None) {
        m_hasLeader = false;
        m_linesSinceLeader.clear();
    } else if (m_hasLeader = m_hasLeader || showsLeader(line);
               m_hasLeader && line.has(MeaningSlot::Node)) {
        ++m_linesSinceLeader[std::string(line[MeaningSlot::Node])];
    }
    return boundary;
}

} // namespace lightcone::real::logs
