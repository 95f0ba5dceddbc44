#pragma once

#include "engine/core/ids.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/trace.h"

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>

namespace lightcone::render {

/// Which things of one kind are shown: all or none, with exceptions.
struct VisibilityFilter
{
    bool all = true;
    std::set<std::string, std::less<>> except{};

    [[nodiscard]] bool isVisible(std::string_view name) const
    {
        return except.contains(name) != all;
    }
    friend bool operator==(const VisibilityFilter&, const VisibilityFilter&) = default;
};

/// Maps old names to new names. The new names are already translated.
using Renames = std::map<std::string, std::string, std::less<>>;

/// What a lesson shows, hides and renames at one of its steps. The default shows everything.
/// Pictures find the staging in their Vocabulary. It changes only between two steps.
struct Staging
{
    bool nodesPicture = true;
    bool boardPicture = true;
    bool timelinePicture = true;
    std::string board{}; ///< the kind of board, or one of its views; empty: the main board

    VisibilityFilter messages{}; ///< by type; clients' requests and responses stay unless named
    VisibilityFilter labels{}; ///< the labels on messages, filtered like `messages`
    VisibilityFilter fields{}; ///< by the first segment of the field's path
    VisibilityFilter roles{}; ///< by enumerator or fixed role; a renamed role is always shown
    std::set<NodeId> hiddenNodes{}; ///< members and clients; their messages are hidden too
    std::map<std::string, bool, std::less<>> parts{}; ///< the parts that the lesson shows or hides

    /// The original name of the member or client in whose causal past the other nodes are shown.
    /// If it is empty, or the run has no such node, all nodes show their current states.
    std::string seenBy{};

    std::map<NodeId, std::string> nodeNames{};
    Renames nodeRenames{}; ///< nodeNames by original name, for texts that mention nodes
    Renames roleNames{};
    Renames messageNames{}; ///< "{path}" stands for a field of the message
    Renames fieldNames{};
    Renames phrases{}; ///< any other English text of a picture

    /// The max number of gauges on one card, and below the pictures, for as long as the same
    /// pictures are shown. Layouts reserve this space, so that nothing moves when a gauge appears.
    std::size_t gaugesOnCards = 0;
    std::size_t gaugesBelow = 0;
    /// False if the timers stay hidden for as long as the same pictures are shown.
    bool everShowsTimers = true;

    /// Returns true if a single picture fills the whole stage.
    [[nodiscard]] bool hasSinglePicture() const;

    /// Returns true if the part is shown. `part` names one of stageParts() or a part of a board.
    [[nodiscard]] bool shows(std::string_view part) const;
    [[nodiscard]] bool shows(NodeId node) const { return !hiddenNodes.contains(node); }
    [[nodiscard]] bool showsField(std::string_view path) const;

    /// Returns the key of a role in `roles` and `roleNames`. A card may draw the state `idle` as
    /// the fixed role "participant". A lesson can use either name, and the state takes precedence.
    [[nodiscard]] std::string roleKey(const std::string& state, const std::string& drawn) const;

    /// Returns true if the message of a Send, Duplicate, Deliver, Drop, Request or Reply is shown.
    /// Any other event is shown if its node is.
    [[nodiscard]] bool showsMessage(const trace::Trace&, EventId) const;

    friend bool operator==(const Staging&, const Staging&) = default;
};

using StagingPtr = std::shared_ptr<const Staging>;

/// Returns the vocabulary's staging, or a default staging that shows everything.
const Staging& stagingOf(const Vocabulary&);

/// A part of a picture that a lesson can `show` or `hide`.
struct StagePart
{
    std::string_view name;
    bool shown; ///< the default
};
std::span<const StagePart> stageParts();

/// Returns a copy in which members and clients have the lesson's names, or else short names. Hidden
/// nodes stay in the copy. Returns nullopt if no name changes.
std::optional<trace::RunInfo> withDisplayNames(const trace::RunInfo&, const Vocabulary&);

} // namespace lightcone::render
