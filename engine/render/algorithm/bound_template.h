#pragma once

#include "engine/describe/value.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/trace.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::render {

/// The value of one placeholder. Of a long list, only the first elements are kept.
struct TemplateValue
{
    static constexpr std::size_t maxItems = 3;

    std::vector<describe::Value> items{};
    std::size_t count = 1; ///< the length of the whole list

    static TemplateValue ofNumber(std::uint64_t);
    static TemplateValue ofText(std::string);
    static TemplateValue ofNodes(const std::vector<NodeId>&);

    friend bool operator==(const TemplateValue&, const TemplateValue&) = default;
};

/// A template with the values of its placeholders. It refers to no trace or state, so any thread
/// can format it later, in any language.
struct BoundTemplate
{
    std::string pattern{}; ///< in English, with all its alternatives
    std::map<std::string, TemplateValue, std::less<>> values{};
    std::size_t alternative = 0; ///< the alternative to which the values belong
    bool isComplete = true; ///< false if no alternative has all its values
    bool lacksStates = false; ///< true if the node's states might give a better alternative
    bool awaitsSends = false; ///< true if messages that still wait for the disk might do so

    friend bool operator==(const BoundTemplate&, const BoundTemplate&) = default;
};

/// Returns the node's name, or the name that a lesson has given the node.
std::string displayNameOf(const trace::RunInfo&, NodeId, const Vocabulary&);

/// Splits a template at each " | ". Returns at least one alternative.
std::vector<std::string_view> alternativesOf(std::string_view pattern);

/// Formats one value of a template. Nodes have their names, and instants are rounded.
std::string templateItemText(const describe::Value&, const trace::RunInfo&, const Vocabulary&);

/// Formats a label, in which a list reads "n1 n2". An unknown value reads "?".
std::string labelTextOf(const BoundTemplate&, const trace::RunInfo&, const Vocabulary&);

/// Formats whole sentences, in which a list reads "n1 and n2".
std::string proseOf(const BoundTemplate&, const trace::RunInfo&, const Vocabulary&);

/// The result of proseOf(), split after its first sentence.
struct Narration
{
    std::string title{}; ///< the first sentence, without its full stop
    std::string rest{};
};
Narration narrationOf(const BoundTemplate&, const trace::RunInfo&, const Vocabulary&);

/// Joins two sentences with a space, unless one is empty or the first has a Chinese full stop.
std::string joinedSentences(const std::string& first, const std::string& second);

/// Appends a full stop to a title.
std::string sentenceOfTitle(const std::string& title, const Vocabulary&);

/// Appends "(and 2 similar)" to a title, unless `similar` is 0.
std::string titleWithSimilar(const std::string& title, std::uint64_t similar, const Vocabulary&);

} // namespace lightcone::render
