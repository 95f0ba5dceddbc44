#pragma once

#include "engine/describe/value.h"
#include "engine/render/drawing/drawing.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/card_evaluator.h"
#include "engine/trace/state.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

/// Reads values as a card's node::Pictures say. Files bring their own cards and values, so no
/// function here trusts a kind.
namespace lightcone::render {

/// The number in a value of a whole kind; nothing for others, and for nullptr.
std::optional<std::uint64_t> numberIn(const describe::Value*);

using trace::elementsOf;

/// What a map has for a node; nullptr if nothing.
const describe::Value* entryFor(const describe::Value* map, NodeId);

/// The first nested value with that facet.
const describe::Value* findDeep(const describe::Value&, describe::Facet, int depth = 4);

/// "x=5" for an entry that sets x to 5; "green" for one with only a content; "delete x"; "no-op".
std::string entryText(const describe::Value& entry, const describe::NodeNames&);

/// The epoch of a log entry; 0 if it has none.
std::uint64_t entryEpoch(const describe::Value& entry);

/// The colour that a text names, as in "green" or "accept green"; nothing if it names none.
std::optional<ColorRole> colorNamedBy(std::string_view text);

/// Words the values that a card's paths lead to.
class ValueFormatter : public trace::CardEvaluator
{
public:
    using CardEvaluator::CardEvaluator;

    /// The value as people read it: "n2", "x=5 y=1", "pre-candidate". "?" if it is unknown.
    [[nodiscard]] std::string formatPath(std::string_view path, const Vocabulary&) const;

    [[nodiscard]] std::string formatValue(const describe::Value&, const Vocabulary&) const;

    /// The words with the values in them, translated.
    [[nodiscard]] std::string fillTemplate(std::string_view words, const Vocabulary&) const;

private:
    [[nodiscard]] std::optional<std::string> commandIn(const describe::Value&,
                                                       const Vocabulary&) const;

    bool m_inCommand = false; ///< the words of a command do not nest
};

/// A value as people read it: see Scope::text().
std::string valueDisplayText(const describe::Value&, const trace::RunInfo&, const Vocabulary&);

/// A name from people's data, as a lesson has renamed it. Nothing else translates such names.
std::string dataDisplayName(const std::string& name, const Vocabulary&);

/// For what is part of healthy work, but has a price: a lock, a dirty read. It is red only in a
/// lesson, which is about it.
ColorRole warningColor(const Vocabulary&);

/// Whether each request can bring this role for a moment, so that it is no trouble in itself.
bool isTransientRole(const trace::RunInfo&, std::string_view enumerator);

/// A node's role as its paper names it.
struct RoleLabel
{
    std::string name; ///< translated; empty if the node has none
    describe::Tone tone = describe::Tone::Neutral;
};
RoleLabel roleOf(const trace::RunInfo&, const trace::NodeState&, const Vocabulary&);

/// The colour of a node that owns keys, from its index among the members of its tier. It is the
/// same in all pictures.
ColorRole ownerColor(const trace::RunInfo&, NodeId owner);

} // namespace lightcone::render
