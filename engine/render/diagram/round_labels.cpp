#include "engine/render/diagram/round_labels.h"

#include "engine/analysis/rounds/round_messages.h"
#include "engine/render/algorithm/rule_template.h"
#include "engine/render/drawing/label.h"
#include "engine/render/drawing/staging.h"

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

} // namespace

std::string roundTitleOf(const trace::Trace& trace, const Round& round, EventId request,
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

std::string roundResultOf(const trace::Trace& trace, const Round& round, EventId at,
                          const Vocabulary& vocabulary)
{
    const auto count = round.countAt(at);
    if (round.card == nullptr && count == 0) {
        // The protocol has not declared this round, so it may expect no replies.
        return {};
    }
    // A lesson that renames the request has not introduced the protocol's terms, so show only the
    // numbers.
    const std::string_view words = round.card == nullptr ? "{1} of {2} replied"
        : hasRenamedRequest(round, vocabulary)           ? "{1} of {2}"
                                                         : std::string_view(round.card->tally);
    const auto counted = std::to_string(count);
    const auto voters = std::to_string(std::max(count, round.voters.size()));
    auto tally = fillNumbered(vocabulary.translate(words), {counted, voters});
    switch (round.outcomeAt(at)) {
    case RoundOutcome::Won:
        return "✓ " + tally;
    case RoundOutcome::Refused:
        return fillNumbered(vocabulary.translate("refused: {1}"), {tally});
    case RoundOutcome::Abandoned:
        // Say "counted", because more peers may have agreed than the round's node has heard from.
        return fillNumbered(vocabulary.translate("abandoned: {1} of {2} counted"),
                            {counted, voters});
    case RoundOutcome::Open:
        break;
    }
    if (count >= round.quorum) {
        return tally;
    }
    const auto peers = requiredPeersOf(trace.about(), round, at, vocabulary);
    return fillNumbered(vocabulary.translate("{1}, needs {2}"),
                        {tally, peers.empty() ? std::to_string(round.quorum) : peers});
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
