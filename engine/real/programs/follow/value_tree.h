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

/// A box of a story's tree, with the line that leads to it.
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
        Never, ///< no message came
    };

    std::size_t parent = 0; ///< its place among the steps
    std::size_t depth = 0;
    std::string label{};
    std::string annotation{}; ///< "+50 ms"
    std::string text{};
    EventId event{}; ///< where to look
    EventId message{}; ///< the Send of the message that it speaks of
    NodeId node{};
    Status status = Status::Plain;
    Delivery delivery = Delivery::Delivered;
    bool guess = false;
    bool isFailurePoint = false; ///< something went wrong here, and not only before it
};

/// What became of one value, as a tree.
struct ValueTree
{
    std::int64_t subject = 0; ///< the value; for a counter, the number of the finding from 1
    bool ofCounter = false;
    std::string headline{};
    std::vector<ValueStep> steps{}; ///< the root first, and each step before those below it
    std::optional<std::size_t> cause{}; ///< the step that explains best what went wrong
    std::string evidence{}; ///< how the story was read from the messages
    std::vector<std::int64_t> lost{}; ///< all subjects of the run that went wrong
};

/// Whether runs of this workload have values that can be followed.
constexpr bool canFollowValues(std::string_view workload)
{
    return workload == "broadcast" || workload == "g-set" || workload == "g-counter"
        || workload == "pn-counter";
}

/// Follows a value through the events up to `last`. Without a subject, it takes the first that went
/// wrong, or else the first.
Result<ValueTree> followValue(const trace::Trace&, EventId last,
                              std::optional<std::int64_t> subject = {});

/// The value of a set that an event is about: a request, a message, or the breach of a rule.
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

/// The tree, with a legend. It is larger than the look asks for if the boxes need that. The count
/// of an item's subject is the place of its step.
render::Drawing drawValueTree(const ValueTree&, const ValueTreeStyle&, const render::TextMeasure&);

} // namespace lightcone::real::programs
