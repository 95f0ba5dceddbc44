#include "engine/render/diagram/round_labels.h"

#include "engine/analysis/rounds/round_messages.h"
#include "engine/render/algorithm/rule_template.h"
#include "engine/render/boards/chosen_values.h"
#include "engine/render/drawing/meaning.h"
#include "engine/render/drawing/staging.h"

#include <boost/algorithm/string/replace.hpp>

#include <algorithm>
#include <array>

namespace lightcone::render {
namespace {

using analysis::rounds::Round;
using analysis::rounds::RoundOutcome;

bool hasRenamedRequest(const Round& round, const Vocabulary& vocabulary)
{
    return round.card != nullptr
        && stagingOf(vocabulary).messageNames.contains(round.card->request);
}

/// Returns the names of the peers whose votes are missing, if the quorum needs all of them and
/// there are at most two. Otherwise returns an empty string.
std::string requiredPeersOf(const trace::RunInfo& about, const Round& round, EventId at,
                            const Vocabulary& vocabulary)
{
    constexpr std::size_t maxNamed = 2;
    const auto missing = round.missingAt(at);
    std::string names;
    if (missing.size() <= maxNamed && round.countAt(at) + missing.size() == round.quorum) {
        for (const auto peer : missing) {
            names += (names.empty() ? "" : " ") + displayNameOf(about, peer, vocabulary);
        }
    }
    return names;
}

std::string titleWithoutOwner(const trace::Trace& trace, const Round& round, EventId request,
                              const Vocabulary& vocabulary)
{
    if (round.card == nullptr) {
        return labelOf(trace, request, vocabulary).text;
    }
    if (!stagingOf(vocabulary).labels.isVisible(round.card->request)) {
        return {};
    }
    if (request && hasRenamedRequest(round, vocabulary)) {
        return labelOf(trace, request, vocabulary).text;
    }
    const auto message = request ? trace[request].payload->describe() : describe::Value();
    const std::array number{node::RuleValue(round.number)};
    const auto title = fillRuleTemplate(
        round.card->title, trace, request ? request : round.begin, number,
        {.entry = request ? entryOfRound(trace.about(), round, message) : nullptr}, vocabulary);
    const bool readsMessage = round.card->title.contains("{message");
    if (!title.isComplete || (readsMessage && !request)) {
        return hasRenamedRequest(round, vocabulary) ? std::string() : round.card->request;
    }
    return Vocabulary{.staging = vocabulary.staging, .onRenamable = vocabulary.onRenamable}
        .translate(title.text);
}

/// Returns "n1", "n1 and n2", "n1, n2 and n3", or "4 nodes".
std::string roundPeersText(const trace::RunInfo& about, const std::vector<NodeId>& nodes,
                           const Vocabulary& vocabulary)
{
    constexpr std::array<std::string_view, 4> patterns{"", "{1}", "{1} and {2}",
                                                       "{1}, {2} and {3}"};
    if (nodes.size() >= patterns.size()) {
        return vocabulary.translate(std::to_string(nodes.size()) + " nodes");
    }
    const auto nameAt = [&](std::size_t index) {
        return index < nodes.size() ? displayNameOf(about, nodes[index], vocabulary) : "";
    };
    return fillNumbered(vocabulary.translate(patterns.at(nodes.size())),
                        {nameAt(0), nameAt(1), nameAt(2)});
}

/// Fills in the templates of a round's caption; see node::RoundCard::needs.
class RoundCaption
{
public:
    RoundCaption(const trace::RunInfo& about, const Round& round, EventId at,
                 const Vocabulary& vocabulary)
        : m_about(about)
        , m_round(round)
        , m_vocabulary(vocabulary)
        , m_counted(round.countedAt(at))
        , m_usesCard(round.card != nullptr && !hasRenamedRequest(round, vocabulary))
    {
    }

    [[nodiscard]] std::string fill(std::string_view words) const { return fill(words, m_counted); }
    [[nodiscard]] bool lacksReplies() const { return m_counted.size() < m_round.quorum; }

    [[nodiscard]] std::string whileOpen() const
    {
        if (m_round.card == nullptr) {
            if (auto refusal = whenRefused(); !refusal.empty()) {
                return refusal;
            }
            // The protocol has not declared this round, so it may expect no replies.
            return m_counted.empty() ? fill("{node} sends to {peers}", m_round.voters)
                : m_counted.size() == m_round.voters.size() ? fill("{peers} reply to {node}")
                                                            : fill("{node} has {1} of {3} replies");
        }
        return withStandIns(fill(!lacksReplies() ? "{node} counts {1} of {3} nodes"
                                     : m_usesCard && !m_round.card->needs.empty()
                                     ? std::string_view(m_round.card->needs)
                                     : "{node} has {1} of the {2} replies it needs"));
    }

    [[nodiscard]] std::string whenWon() const
    {
        const auto& card = *m_round.card;
        // The verb after {peers} is in the plural.
        const bool lacksPlural = m_counted.size() < 2 && card.won.contains("{peers}");
        if (m_usesCard && !card.won.empty() && !lacksPlural) {
            return withStandIns(fill(card.won));
        }
        const auto tally = m_vocabulary.translate(m_usesCard ? card.tally : "{1} of {2}");
        return withStandIns(
            "✓ " + fillNumbered(tally, {std::to_string(m_counted.size()), voterCount()}));
    }

    [[nodiscard]] std::string whenRefused() const
    {
        // An unmarked round counts a refusal as a reply, which says whether it has arrived yet.
        auto refusers = m_round.refusers;
        std::erase_if(refusers, [this](NodeId node) {
            return m_round.card == nullptr && !std::ranges::contains(m_counted, node);
        });
        return refusers.empty()
            ? std::string()
            : fill(refusers.size() == 1 ? "{peers} refuses" : "{peers} refuse", refusers);
    }

private:
    [[nodiscard]] std::string voterCount() const
    {
        return std::to_string(std::max(m_counted.size(), m_round.voters.size()));
    }

    [[nodiscard]] std::string fill(std::string_view words, const std::vector<NodeId>& peers) const
    {
        auto pattern = m_vocabulary.translate(words);
        boost::replace_all(pattern, "{node}", "{4}");
        boost::replace_all(pattern, "{peers}", "{5}");
        return fillNumbered(
            pattern,
            {std::to_string(m_counted.size()), std::to_string(m_round.quorum), voterCount(),
             displayNameOf(m_about, m_round.node, m_vocabulary),
             pattern.contains("{5}") ? roundPeersText(m_about, peers, m_vocabulary) : ""});
    }

    [[nodiscard]] std::string withStandIns(std::string caption) const
    {
        auto standIns = m_counted;
        std::erase_if(standIns,
                      [this](NodeId node) { return std::ranges::contains(m_round.voters, node); });
        if (!standIns.empty()) {
            caption += ", "
                + fill(standIns.size() == 1 ? "{peers} is a stand-in" : "{peers} are stand-ins",
                       standIns);
        }
        return caption;
    }

    const trace::RunInfo& m_about;
    const Round& m_round;
    const Vocabulary& m_vocabulary;
    std::vector<NodeId> m_counted;
    /// False if a lesson renames the request, because it has not introduced the protocol's terms.
    bool m_usesCard;
};

/// Returns what a round of ballots has achieved beyond its count, or an empty text. A lesson draws
/// such conclusions itself.
std::string ballotFactOf(const trace::Trace& trace, const Round& round, EventId at,
                         const Vocabulary& vocabulary)
{
    const auto& about = trace.about();
    const auto outcome = round.outcomeAt(at);
    if (outcome == RoundOutcome::Open || stagingOf(vocabulary) != Staging{}) {
        return {};
    }
    if (outcome == RoundOutcome::Won) {
        const auto reported = reportedProposalOf(trace, round);
        return reported ? fillNumbered(vocabulary.translate("{1} reports {2}: {3}"),
                                       {displayNameOf(about, reported->acceptor, vocabulary),
                                        std::to_string(entryEpoch(reported->entry)),
                                        valueDisplayText(reported->entry, about, vocabulary)})
                        : std::string();
    }
    switch (choiceInLostRound(trace, round, at)) {
    case UnseenChoice::UnknownToAll:
        return vocabulary.translate("chosen, but no node knows");
    case UnseenChoice::UnknownToOwner:
        return RoundCaption(about, round, at, vocabulary).fill("chosen, but {node} does not know");
    case UnseenChoice::None:
        break;
    }
    return {};
}

} // namespace

std::string roundTitleOf(const trace::Trace& trace, const Round& round, EventId request,
                         const Vocabulary& vocabulary)
{
    auto title = titleWithoutOwner(trace, round, request, vocabulary);
    if (round.hasRival && !title.empty()) {
        title = fillNumbered(vocabulary.translate("{1}'s {2}"),
                             {displayNameOf(trace.about(), round.node, vocabulary), title});
    }
    return title;
}

std::string roundResultOf(const trace::Trace& trace, const Round& round, EventId at,
                          const Vocabulary& vocabulary)
{
    if (auto fact = ballotFactOf(trace, round, at, vocabulary); !fact.empty()) {
        return fact;
    }
    const RoundCaption caption(trace.about(), round, at, vocabulary);
    switch (round.outcomeAt(at)) {
    case RoundOutcome::Won:
        return caption.whenWon();
    case RoundOutcome::Refused:
        return caption.whenRefused();
    case RoundOutcome::Abandoned:
        // A caption stands where its round begins, so it must not read like an event at that place.
        return caption.fill(caption.lacksReplies() ? "{node} gets only {1} of the {2} it needs"
                                                   : "undecided: {node} counts {1} of {3} nodes");
    case RoundOutcome::Interrupted:
        return caption.fill("interrupted: {node} crashes");
    case RoundOutcome::Open:
        break;
    }
    return caption.whileOpen();
}

std::string shortRoundResultOf(const trace::RunInfo& about, const Round& round, EventId at,
                               const Vocabulary& vocabulary)
{
    const RoundCaption caption(about, round, at, vocabulary);
    const auto outcome = round.outcomeAt(at);
    if (round.card == nullptr || (outcome != RoundOutcome::Open && outcome != RoundOutcome::Won)) {
        return {};
    }
    return caption.fill(outcome == RoundOutcome::Open && caption.lacksReplies()
                            ? "{node} has {1}, needs {2}"
                            : "{node} has {1} of {3}");
}

ColorRole messageColorOf(const trace::Event& message, const MessageLabel& label)
{
    const bool isPlainForClient = (isClient(message.node) || isClient(message.peer))
        && label.voice != node::Voice::Refusal && label.voice != node::Voice::Routine;
    return isPlainForClient ? colorNamedBy(label.text).value_or(ColorRole::Muted) : label.color;
}

ColorRole messageColorOf(const trace::Trace& trace, EventId message, const Vocabulary& vocabulary)
{
    return messageColorOf(trace[message], labelOf(trace, message, vocabulary));
}

RoundShortfall shortfallOf(const trace::RunInfo& about, const Round& round, EventId at,
                           const Vocabulary& vocabulary)
{
    const auto count = round.countAt(at);
    if (round.quorum == 0) {
        return {vocabulary.translate("needs quorum")};
    }
    if (count >= round.quorum) {
        return {};
    }
    if (const auto peers = requiredPeersOf(about, round, at, vocabulary); !peers.empty()) {
        return {fillPlaceholders(vocabulary.waitsFor, {peers}), true};
    }
    return {fillPlaceholders(vocabulary.translate("waits for {} more"),
                             {std::to_string(round.quorum - count)})};
}

} // namespace lightcone::render
