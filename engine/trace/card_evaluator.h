#pragma once

#include "engine/describe/value.h"
#include "engine/trace/state.h"
#include "engine/trace/trace.h"

#include <optional>
#include <span>
#include <string>
#include <string_view>

/// Evaluates the field paths and conditions of node::Pictures. Files bring their own cards and
/// values, so no function here assumes that a value has the expected kind.
namespace lightcone::trace {

/// Returns the part of `text` before the separator, and removes that part and the separator from
/// `text`.
std::string_view takeUpTo(std::string_view& text, std::string_view separator);

/// Returns the elements of a container, as Value::children() does; an empty list for nullptr.
const describe::Value::List& elementsOf(const describe::Value*);

/// Evaluates a card's field paths and conditions on one value: a node's state or a message.
class CardEvaluator
{
public:
    /// `value` may be nullptr. The special path "member" evaluates to the fixed role of `node`.
    CardEvaluator(const RunInfo&, const describe::Value* value, NodeId node = {});
    CardEvaluator(const RunInfo&, const NodeState&);

    [[nodiscard]] const RunInfo& about() const { return *m_about; }

    /// Returns nullptr if there is no field at the path.
    [[nodiscard]] const describe::Value* find(std::string_view path) const;

    /// Returns the value at the path in the syntax of queries, or nullopt if the value is unknown.
    [[nodiscard]] std::optional<std::string> textAt(std::string_view path) const;

    [[nodiscard]] bool holds(std::string_view condition) const;

    /// Like holds(), but also accepts the term "PATH.{node}", which is true if the field at PATH is
    /// the given node or contains it.
    [[nodiscard]] bool holdsForNode(std::string_view condition, NodeId) const;

    /// Returns the first card whose condition holds and whose name is `name` or empty.
    [[nodiscard]] const node::WordsCard* firstMatching(std::span<const node::WordsCard>,
                                                       std::string_view name) const;

private:
    [[nodiscard]] bool holdsTerm(std::string_view term) const;

    const RunInfo* m_about;
    const describe::Value* m_value;
    std::string_view m_member;
};

} // namespace lightcone::trace
