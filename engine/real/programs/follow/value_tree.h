#pragma once

#include "engine/core/error.h"
#include "engine/render/drawing/drawing.h"
#include "engine/trace/trace.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::programs {

/// One box of a ValueTree, with the edge that leads to the box.
struct ValueStep
{
    enum class Status : std::uint8_t {
        Plain, ///< a client, a service, or a node that has not been read
        Good,
        Late,
        Bad,
    };
    enum class Delivery : std::uint8_t {
        Delivered,
        Lost, ///< a message was dropped
        Never, ///< no message arrived
    };

    std::size_t parent = 0; ///< an index into ValueTree::steps
    std::size_t depth = 0;
    std::string label{};
    std::string annotation{}; ///< "+50 ms"
    std::string text{};
    EventId event{}; ///< the event to show for this step
    EventId message{}; ///< the Send event of the message that the step describes
    NodeId node{};
    Status status = Status::Plain;
    Delivery delivery = Delivery::Delivered;
    bool guess = false;
    /// True if something went wrong at this step, and not only before it.
    bool isFailurePoint = false;
};

/// A tree that shows what happened to one value, for example how it spread from node to node.
struct ValueTree
{
    std::int64_t subject = 0; ///< the value; for a counter, the number of the finding from 1
    bool ofCounter = false;
    std::string headline{};
    std::vector<ValueStep> steps{}; ///< the root first, and each step before its descendants
    std::optional<std::size_t> cause{}; ///< the step that best explains what went wrong
    std::string evidence{}; ///< how the tree was derived from the messages
    std::vector<std::int64_t> lost{}; ///< every `subject` of the run for which something went wrong
};

/// Returns true if followValue() supports runs of this workload.
constexpr bool canFollowValues(std::string_view workload)
{
    return workload == "broadcast" || workload == "g-set" || workload == "g-counter"
        || workload == "pn-counter";
}

/// Follows a value through the events up to `last`. Without a `subject`, follows the first value
/// for which something went wrong, or else the first value.
Result<ValueTree> followValue(const trace::Trace&, EventId last,
                              std::optional<std::int64_t> subject = {});

/// Returns the set value that an event is about. The event may be a request, a message or a
/// violation.
std::optional<std::int64_t> valueAt(const trace::Trace&, EventId);

struct ValueTreeStyle
{
    double width = 0;
    double height = 0;
    std::optional<std::size_t> chosen{};
    std::function<std::string(const std::string&)> translate = [](const std::string& text) {
        return text;
    };
};

/// Draws the tree with a legend. The drawing is larger than the style's size if the boxes need more
/// space. The `count` of an item's render::HitTarget is the index of the item's step.
render::Drawing drawValueTree(const ValueTree&, const ValueTreeStyle&, const render::TextMeasure&);

} // namespace lightcone::real::programs
