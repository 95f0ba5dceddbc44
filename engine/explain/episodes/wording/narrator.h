#pragma once

#include "engine/explain/episodes/wording.h"

#include <span>

namespace lightcone::explain::episodes {

/// Words one episode. A pattern is translated before its places are filled, so that names and
/// quotations stay as they are. resources/scenarios/words.LANGUAGE.txt has each pattern.
class Narrator
{
public:
    using Placeholders = std::vector<std::pair<std::string, std::string>>;

    Narrator(const Episode&, const trace::About&, const render::Vocabulary&);

    /// Without its consequences and its causes.
    [[nodiscard]] EpisodeText formatWithoutCauses(bool isNested) const;

    /// Without its consequences.
    [[nodiscard]] EpisodeText alone() const;

    /// Its lines under the title of another episode; of a cost, without reason().
    [[nodiscard]] std::vector<std::string> under(const Episode& parent) const;

    // causes.cpp
    [[nodiscard]] std::string clause(const analysis::requests::CauseChain&) const;

    /// Only what was waited for; empty if that is not known.
    [[nodiscard]] std::string waitClause(const analysis::requests::CauseChain&) const;

    /// The few words of its bar in the overview; empty if it has none.
    [[nodiscard]] std::string band() const;

    /// The sentence of its first reason; empty if there is none.
    [[nodiscard]] std::string reason() const;

    /// Fills `places`, and {node}, {former}, {count}, {amount}, {duration}, {epoch} and {text} from
    /// the episode.
    [[nodiscard]] std::string say(std::string_view pattern, const Placeholders& places = {}) const;
    [[nodiscard]] std::string sentence(const std::string& title) const;
    [[nodiscard]] std::string names(std::span<const NodeId>) const;
    [[nodiscard]] std::string listed(const std::vector<std::string>&) const;
    [[nodiscard]] std::string time(Duration) const;

    // symptoms.cpp
    [[nodiscard]] std::vector<std::string> lasting(const Present&) const;

private:
    // symptoms.cpp
    [[nodiscard]] EpisodeText ofSymptoms() const;
    [[nodiscard]] std::vector<std::string> textsOf(std::vector<trace::Symptom>,
                                                   std::size_t maximum) const;

    // causes.cpp
    [[nodiscard]] std::string clause(const analysis::requests::Wait&) const;
    [[nodiscard]] std::string clause(std::span<const analysis::requests::RootCause>) const;
    [[nodiscard]] std::string clauseOfLinks(std::span<const analysis::requests::RootCause>) const;
    [[nodiscard]] std::string timeByNodeText() const;

    // faults.cpp
    [[nodiscard]] EpisodeText fault() const;
    [[nodiscard]] EpisodeText recovery() const;
    [[nodiscard]] std::string lifeTitle() const;
    [[nodiscard]] EpisodeText cut() const;
    [[nodiscard]] EpisodeText condition() const;
    [[nodiscard]] std::string ruleTitle() const;
    [[nodiscard]] EpisodeText digest() const;

    // logs.cpp
    [[nodiscard]] EpisodeText ofLog() const;
    [[nodiscard]] std::string loggedTitle() const;
    [[nodiscard]] std::string loggedReason() const;
    void addLoggedFigures(std::vector<std::string>& lines) const;

    // effects.cpp
    [[nodiscard]] EpisodeText start() const;
    [[nodiscard]] EpisodeText election(bool isNested) const;
    [[nodiscard]] std::string winTitle(bool isNested) const;
    [[nodiscard]] EpisodeText outage() const;
    [[nodiscard]] EpisodeText requests() const;
    [[nodiscard]] EpisodeText replica(bool isNested) const;
    [[nodiscard]] EpisodeText lostWrite() const;
    [[nodiscard]] EpisodeText ofProtocol() const;
    [[nodiscard]] std::string because() const;

    [[nodiscard]] std::string placeholderValue(std::string_view name, const Placeholders&) const;
    [[nodiscard]] std::string epochText(std::uint64_t) const;
    [[nodiscard]] std::string_view valueOf(std::string_view name) const;
    [[nodiscard]] bool is(Type type) const { return m_episode.type == type; }
    [[nodiscard]] bool isOne() const { return m_episode.nodes.size() == 1; }
    [[nodiscard]] bool hasDuration() const;

    const Episode& m_episode;
    const trace::About& m_about;
    const render::Vocabulary& m_vocabulary;
};

/// What can be said of the clients of real nodes; nullptr if the usual words are true.
const char* patternOfUnwatchedClients(const Present&, const trace::About&);

} // namespace lightcone::explain::episodes
