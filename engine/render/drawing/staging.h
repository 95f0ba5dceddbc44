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

/// New names by the old ones. The new ones are translated.
using Renames = std::map<std::string, std::string, std::less<>>;

/// What a lesson shows at one of its steps. The default shows everything. Pictures find it in their
/// Words; it changes only between two steps.
struct Staging
{
    bool nodesPicture = true;
    bool boardPicture = true;
    bool timelinePicture = true;
    std::string board{}; ///< the kind of the board, or a view of it; empty: the main one

    VisibilityFilter
        messages{}; ///< by type; requests and answers of clients stay unless they are named
    VisibilityFilter labels{}; ///< the words on messages, by type, likewise
    VisibilityFilter fields{}; ///< by the first step of their path
    VisibilityFilter roles{}; ///< by enumerator or fixed role; a renamed role is always shown
    std::set<NodeId> hiddenNodes{}; ///< members and clients; their messages are hidden too
    std::map<std::string, bool, std::less<>> parts{}; ///< those that the lesson has switched

    std::map<NodeId, std::string> nodeNames{};
    Renames nodeRenames{}; ///< the same by name, for texts that mention nodes
    Renames roleNames{};
    Renames messageNames{}; ///< "{path}" stands for a field of the message
    Renames fieldNames{};
    Renames phrases{}; ///< any other English text of a picture

    /// The most gauges that one card has, and that stand below the pictures, while the pictures
    /// stay the same. Layouts keep room for them, so that nothing moves when a gauge appears.
    std::size_t gaugesOnCards = 0;
    std::size_t gaugesBelow = 0;

    /// Whether one picture has the whole stage.
    [[nodiscard]] bool hasSinglePicture() const;

    /// Whether a part of stageParts() or of a board is shown.
    [[nodiscard]] bool shows(std::string_view part) const;
    [[nodiscard]] bool shows(NodeId node) const { return !hiddenNodes.contains(node); }
    [[nodiscard]] bool showsField(std::string_view path) const;

    /// The key of a role in `roles` and `roleNames`. A card may draw the state `idle` as the fixed
    /// role "participant"; a lesson can name either, and the state counts first.
    [[nodiscard]] std::string roleKey(const std::string& state, const std::string& drawn) const;

    /// For a Send, Duplicate, Deliver, Drop, Request or Reply. Other events are shown with their
    /// node.
    [[nodiscard]] bool showsMessage(const trace::Trace&, EventId) const;

    friend bool operator==(const Staging&, const Staging&) = default;
};

using StagingPtr = std::shared_ptr<const Staging>;

/// The staging of these words; one that shows everything if they have none.
const Staging& stagingOf(const Vocabulary&);

/// A part of a picture that `show` and `hide` switch.
struct StagePart
{
    std::string_view name;
    bool shown; ///< unless a lesson says otherwise
};
std::span<const StagePart> stageParts();

/// A copy whose members and clients have the lesson's names, or else short ones; nothing if no name
/// changes. Hidden nodes stay in it.
std::optional<trace::RunInfo> withDisplayNames(const trace::RunInfo&, const Vocabulary&);

} // namespace lightcone::render
