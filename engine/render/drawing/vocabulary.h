#pragma once

#include "engine/describe/text.h"
#include "engine/describe/value.h"
#include "engine/language/phrases.h"
#include "engine/node/payload.h"

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::render {

struct Staging;

/// The texts of pictures, except for names that users choose. Each {} stands for a name. The
/// translations are in resources/scenarios/words.LANGUAGE.txt.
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
    std::string times = "×{}"; ///< for a bundle of arrows
    std::string more = "+{}"; ///< for elements that do not fit
    std::string clients = "{} clients";
    std::string waitsFor = "waits for {}";
    std::string refused = "refused: {}"; ///< used only with a translated reason

    /// The translations of the texts of protocols and scenarios; nullptr for English.
    std::shared_ptr<const language::Phrases> phrases{};

    /// What a lesson shows and renames. If nullptr, everything is shown under its own name.
    std::shared_ptr<const Staging> staging{};

    /// If set, receives each text that a lesson's `rename word` could replace.
    std::function<void(std::string_view)> onRenamable{};

    /// Returns the vocabulary in the language of the phrases. Pass nullptr for English.
    static Vocabulary forLanguage(std::shared_ptr<const language::Phrases>);

    /// Returns a copy with a lesson's staging and renames. This vocabulary must not be staged
    /// already.
    [[nodiscard]] Vocabulary withStaging(std::shared_ptr<const Staging>) const;

    /// Translates a note, a reason or another text of a protocol. Returns the text itself if there
    /// is no translation.
    [[nodiscard]] std::string translate(std::string_view text) const;

    /// Returns the singular or the plural text, whichever fits the count, translated. The count
    /// replaces {}: `counted(n, "1 more node", "{} more nodes")`.
    [[nodiscard]] std::string counted(std::uint64_t count, std::string_view one,
                                      std::string_view other) const;

    /// Returns the name of a role, timer or field for users: its translation, or else the
    /// hyphenated name ("pre-candidate" for "preCandidate").
    [[nodiscard]] std::string displayName(std::string_view name) const;

    /// Returns a short phrase for a message, a request or a response. Only the reason of a refusal
    /// is translated; everything else is written as in queries.
    [[nodiscard]] std::string payloadSummary(const node::Payload&,
                                             const describe::NodeNames&) const;
};

/// Replaces each {} in the pattern, in order.
std::string fillPlaceholders(std::string_view pattern,
                             std::initializer_list<std::string_view> names);

/// Replaces {1}, {2} and so on in the pattern. A translation can thus change their order.
std::string fillNumbered(std::string_view pattern, std::initializer_list<std::string_view> values);

/// Groups the digits by three: "1,284".
std::string withThousandsSeparators(std::uint64_t);

/// Returns an enumerator's name for users: "preCandidate" becomes "pre-candidate".
std::string hyphenatedName(std::string_view name);

/// Summarises a node's state as text: its badges, the nodes that it waits for, and counts. Badges
/// come first, because they may be alarms. Fields named in `without` are left out.
std::string stateSummary(const describe::Value& state, const describe::NodeNames&,
                         const Vocabulary&, const std::vector<std::string>& without = {});

} // namespace lightcone::render
