#pragma once

#include "engine/describe/value.h"
#include "engine/trace/state.h"
#include "engine/trace/trace.h"

#include <optional>
#include <span>
#include <string>
#include <string_view>

/// Reads the paths and conditions of node::Pictures. Files bring their own cards and values, so no
/// function here trusts a kind.
namespace lightcone::trace {

/// Takes the text up to the separator from the front.
std::string_view takeUpTo(std::string_view& text, std::string_view separator);

/// The elements of a container, as Value::children() gives them; empty for nullptr.
const describe::Value::List& elementsOf(const describe::Value*);

/// What paths begin at: a node's state or a message.
class CardEvaluator
{
public:
    /// `value` may be nullptr. `node` is the member whose fixed role the path "member" gives.
    CardEvaluator(const RunInfo&, const describe::Value* value, NodeId node = {});
    CardEvaluator(const RunInfo&, const NodeState&);

    [[nodiscard]] const RunInfo& about() const { return *m_about; }

    /// nullptr if there is no such field.
    [[nodiscard]] const describe::Value* find(std::string_view path) const;

    /// The value as a query writes it; nothing if it is unknown.
    [[nodiscard]] std::optional<std::string> textAt(std::string_view path) const;

    [[nodiscard]] bool holds(std::string_view condition) const;

    /// Also knows the term "PATH.{node}": the field at that path is that node, or contains it.
    [[nodiscard]] bool holdsForNode(std::string_view condition, NodeId) const;

    /// The first of the cards that has this name or none, and whose condition holds.
    [[nodiscard]] const node::WordsCard* firstMatching(std::span<const node::WordsCard>,
                                                       std::string_view name) const;

private:
    [[nodiscard]] bool holdsTerm(std::string_view term) const;

    const RunInfo* m_about;
    const describe::Value* m_value;
    std::string_view m_member;
};

} // namespace lightcone::trace
