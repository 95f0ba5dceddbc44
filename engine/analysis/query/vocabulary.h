#pragma once

#include "engine/analysis/query/expression.h"
#include "engine/analysis/query/query.h"

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// The words of the query language, their types and their possible values.
namespace lightcone::analysis::query {

struct Attribute
{
    std::string_view name;
    StaticType staticType;
    std::string_view text; ///< for the documentation and completion
    bool yieldsToField = false; ///< a message's field of the same name is meant instead
};

/// Of an event: kind, node, from, …
std::span<const Attribute> eventAttributes();

/// Of a node: up, crashed, …
std::span<const Attribute> nodeAttributes();

const Attribute* find(std::span<const Attribute>, std::string_view name);

/// The possible values of an event's attribute; empty if any text is possible.
std::vector<std::string> attributeValues(std::string_view eventAttribute, const node::Card&);

/// The types of messages, requests, replies and writes, including those that all protocols share.
std::vector<std::string> messageNames(const node::Card&);

/// Whether events have the further attribute `topic`: those of imported runs. Elsewhere the word
/// may be a key or a value.
bool hasTopics(const node::Card&);

/// Whether some message, request or reply has that field.
bool isMessageField(const node::Card&, std::string_view field);

/// The possible values of a message field, in any message that has it; empty if any text is
/// possible.
std::vector<std::string> messageFieldValues(const node::Card&, std::string_view path);

/// The types at the end of a path into messages, in any message; 0: no message has it.
TypeMask messageFieldTypes(const node::Card&, std::string_view path);

/// "role is one of follower, candidate or leader": the most similar ones if there are many.
std::string alternativesText(const std::vector<std::string>& words, std::string_view found);

} // namespace lightcone::analysis::query
