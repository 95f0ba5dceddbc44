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
    bool yieldsToField = false; ///< true if a message field of the same name takes precedence
};

/// Returns the attributes of an event: kind, node, from, …
std::span<const Attribute> eventAttributes();

/// Returns the attributes of a node: up, crashed, …
std::span<const Attribute> nodeAttributes();

const Attribute* find(std::span<const Attribute>, std::string_view name);

/// Returns the possible values of an event's attribute; empty if any text is possible.
std::vector<std::string> attributeValues(std::string_view eventAttribute, const node::Card&);

/// Returns the type names of messages, requests, replies and writes, including the types that all
/// protocols share.
std::vector<std::string> messageNames(const node::Card&);

/// Returns true if events have the additional attribute `topic`, as in imported runs. In other
/// runs, the word "topic" may be a key or a value.
bool hasTopics(const node::Card&);

/// Returns true if any message, request or reply has that field.
bool isMessageField(const node::Card&, std::string_view field);

/// Returns the possible values of a message field, across all messages that have the field; empty
/// if any text is possible.
std::vector<std::string> messageFieldValues(const node::Card&, std::string_view path);

/// Returns the possible types of a message field, across all messages; 0 if no message has the
/// field.
TypeMask messageFieldTypes(const node::Card&, std::string_view path);

/// Lists the valid words for an error message, as in "role is one of follower, candidate or
/// leader". A long list is reduced to the words most similar to `found`.
std::string alternativesText(const std::vector<std::string>& words, std::string_view found);

} // namespace lightcone::analysis::query
