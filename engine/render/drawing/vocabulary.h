#pragma once

#include "engine/describe/text.h"
#include "engine/describe/value.h"
#include "engine/language/phrases.h"
#include "engine/node/payload.h"

#include <cstdint>
#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::render {

struct Staging;

/// The texts of pictures, except for names from users. {} stands for names, in order.
/// resources/scenarios/words.LANGUAGE.txt has their translations.
struct Vocabulary
{
    std::string crashed = "{} crashed";
    std::string restarted = "{} restarted";
    std::string paused = "{} paused";
    std::string resumed = "{} resumed";
    std::string cut = "{} to {} cut";
    std::string healed = "{} to {} healed";
    std::string isCrashed = "crashed"; ///< on a node's card
    std::string isPaused = "paused";
    std::string notStarted = "not started";
    std::string times = "×{}"; ///< for a bundle
    std::string more = "+{}"; ///< for elements that do not fit
    std::string clients = "{} clients";
    std::string waitsFor = "waits for {}";
    std::string refused = "refused: {}"; ///< only for a translated reason

    /// What protocols and scenarios say, in another language; nullptr for English.
    std::shared_ptr<const language::Phrases> phrases{};

    /// What a lesson shows and how it names it; nullptr: everything, by its own name.
    std::shared_ptr<const Staging> staging{};

    /// All texts in the language of the phrases; nullptr for English.
    static Vocabulary forLanguage(std::shared_ptr<const language::Phrases>);

    /// These words with a lesson's names. They must not be staged already.
    [[nodiscard]] Vocabulary withStaging(std::shared_ptr<const Staging>) const;

    /// The translation of a note, a reason or another text of a protocol; otherwise the text.
    [[nodiscard]] std::string translate(std::string_view text) const;

    /// Returns the singular or the plural text, whichever fits the count, translated. The count
    /// replaces {}: `counted(n, "1 more node", "{} more nodes")`.
    [[nodiscard]] std::string counted(std::uint64_t count, std::string_view one,
                                      std::string_view other) const;

    /// A role's, timer's or field's name for users: its translation, or "pre-candidate" for
    /// "preCandidate".
    [[nodiscard]] std::string displayName(std::string_view name) const;

    /// A short phrase for a message, a request or an answer. Only the reason of a refusal is
    /// translated: all else is written as in queries.
    [[nodiscard]] std::string payloadSummary(const node::Payload&,
                                             const describe::NodeNames&) const;
};

/// Replaces each {} in the pattern, in order.
std::string fillPlaceholders(std::string_view pattern,
                             std::initializer_list<std::string_view> names);

/// "1,284": digits grouped by three.
std::string withThousandsSeparators(std::uint64_t);

/// An enumerator's name for users: "preCandidate" becomes "pre-candidate".
std::string hyphenatedName(std::string_view name);

/// The parts of a state that are shown as words: badges, nodes that it waits for, and counts.
/// Badges come first, because they may be alarms. Fields named in `without` are left out.
std::string stateSummary(const describe::Value& state, const describe::NodeNames&,
                         const Vocabulary&, const std::vector<std::string>& without = {});

} // namespace lightcone::render
