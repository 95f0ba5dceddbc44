#include "engine/analysis/query/vocabulary.h"

#include "engine/analysis/query/static_type.h"
#include "engine/describe/described.h"
#include "engine/node/effects.h"
#include "engine/trace/late_record.h"
#include "engine/trace/logged.h"
#include "engine/trace/queues.h"

#include <algorithm>
#include <array>

namespace lightcone::analysis::query {

namespace {

constexpr std::array theEventAttributes{
    Attribute{"kind", StaticType::Word,
              "what happened: send, deliver, drop, timer, crash, note, …"},
    Attribute{"node", StaticType::Node, "the node where the event happened"},
    Attribute{"peer", StaticType::Node, "the other end of a message, or the node that responded"},
    Attribute{"from", StaticType::Node, "a message's sender"},
    Attribute{"to", StaticType::Node, "a message's receiver"},
    Attribute{"client", StaticType::Node, "the client whose operation the event belongs to"},
    Attribute{"reason", StaticType::Word, "why a message was dropped or a node crashed"},
    Attribute{"channel", StaticType::Word, "message, request or reply"},
    Attribute{"answer", StaticType::Word,
              "how an operation ended: done, refused, redirected, unknown"},
    Attribute{"note", StaticType::Word, "the text of a node's note; use with ~"},
    Attribute{"text", StaticType::Word, "the whole payload as text; use with ~"},
    Attribute{"event", StaticType::Number, "the event number"},
    Attribute{"cause", StaticType::Number, "the number of the event that caused this event"},
    Attribute{"time", StaticType::Time, "the time of the event, such as 412ms"},
    Attribute{"operation", StaticType::Word,
              "the client request that the event belongs to, such as c4#3", true},
    Attribute{"anyKey", StaticType::Word, "any key in the event's message, including batches",
              true},
    Attribute{"latency", StaticType::Time,
              "the duration of an operation, on the event that ends it", true},
    Attribute{"underway", StaticType::Time, "a message's time in flight, on the event that ends it",
              true},
};

constexpr std::array theNodeAttributes{
    Attribute{"up", StaticType::Boolean, "started and neither crashed nor paused"},
    Attribute{"crashed", StaticType::Boolean, "crashed and not restarted"},
    Attribute{"paused", StaticType::Boolean, "paused and not resumed"},
    Attribute{"started", StaticType::Boolean, "started at least once, unlike an unused spare"},
    Attribute{"id", StaticType::Node, "the node itself"},
};

template <class Enum>
void addNames(std::vector<std::string>& words)
{
    for (const auto& enumerator : describe::shapeOf<Enum>()->enumerators) {
        words.push_back(enumerator.name);
    }
}

template <class Function>
void forEachRecord(const node::Card& card, Function function)
{
    for (const auto& shape : {card.message, card.request, card.reply, card.write}) {
        if (!shape) {
            continue;
        }
        if (shape->kind == describe::ShapeKind::Variant) {
            for (const auto& alternative : shape->fields) {
                function(alternative.name, *alternative.shape);
            }
        } else {
            function(shape->name, *shape);
        }
    }
}

std::size_t distance(std::string_view a, std::string_view b)
{
    std::vector<std::size_t> row(b.size() + 1);
    for (std::size_t j = 0; j <= b.size(); ++j) {
        row[j] = j;
    }
    for (std::size_t i = 1; i <= a.size(); ++i) {
        auto diagonal = row[0];
        row[0] = i;
        for (std::size_t j = 1; j <= b.size(); ++j) {
            const auto above = row[j];
            row[j] =
                std::min({row[j] + 1, row[j - 1] + 1, diagonal + (a[i - 1] == b[j - 1] ? 0 : 1)});
            diagonal = above;
        }
    }
    return row.back();
}

} // namespace

std::span<const Attribute> eventAttributes()
{
    return theEventAttributes;
}

std::span<const Attribute> nodeAttributes()
{
    return theNodeAttributes;
}

const Attribute* find(std::span<const Attribute> attributes, std::string_view name)
{
    const auto found =
        std::find_if(attributes.begin(), attributes.end(),
                     [&](const Attribute& attribute) { return attribute.name == name; });
    return found != attributes.end() ? &*found : nullptr;
}

std::vector<std::string> attributeValues(std::string_view attribute, const node::Card& card)
{
    std::vector<std::string> words;
    if (attribute == "kind") {
        addNames<trace::Kind>(words);
    } else if (attribute == "reason") {
        addNames<trace::DropReason>(words);
        words.emplace_back(trace::unknownDeliveryWord);
        words.emplace_back(trace::unsentWord);
        words.emplace_back(trace::overflowWord);
        words.emplace_back(trace::shedWord);
        addNames<trace::CrashReason>(words);
    } else if (attribute == "channel") {
        addNames<trace::Channel>(words);
    } else if (attribute == "answer") {
        addNames<node::Answer>(words);
    } else if (attribute == "applies") {
        for (const auto& group : card.pictures.algorithm) {
            std::ranges::transform(group.rules, std::back_inserter(words), &node::RuleCard::name);
        }
    } else if (attribute == "msg") {
        words = messageNames(card);
    }
    return words;
}

std::vector<std::string> messageNames(const node::Card& card)
{
    std::vector<std::string> names;
    forEachRecord(card,
                  [&](const std::string& name, const describe::Shape&) { names.push_back(name); });
    for (const auto* shared : {"Redirect", "Refusal", "Text"}) {
        names.emplace_back(shared);
    }
    std::sort(names.begin(), names.end());
    names.erase(std::unique(names.begin(), names.end()), names.end());
    return names;
}

bool hasTopics(const node::Card& card)
{
    return card.family == trace::importedFamily;
}

bool isMessageField(const node::Card& card, std::string_view field)
{
    bool found = false;
    forEachRecord(card, [&](const std::string&, const describe::Shape& shape) {
        found = found || shape.fieldIndex(field).has_value();
    });
    return found;
}

std::vector<std::string> messageFieldValues(const node::Card& card, std::string_view path)
{
    std::vector<std::string> words;
    bool onlyWords = true;
    forEachRecord(card, [&](const std::string&, const describe::Shape& record) {
        describe::ShapePtr found;
        const auto* shape = &record;
        for (auto rest = path; shape != nullptr && !rest.empty();) {
            const auto dot = rest.find('.');
            const auto index = shape->fieldIndex(rest.substr(0, dot));
            found = index ? shape->fields[*index].shape : nullptr;
            shape = found.get();
            rest = dot == std::string_view::npos ? std::string_view{} : rest.substr(dot + 1);
        }
        if (!found) {
            return;
        }
        const auto* listed = enumOf(found);
        onlyWords = onlyWords && listed != nullptr;
        for (std::size_t i = 0; listed != nullptr && i < listed->enumerators.size(); ++i) {
            words.push_back(listed->enumerators[i].name);
        }
    });
    std::sort(words.begin(), words.end());
    words.erase(std::unique(words.begin(), words.end()), words.end());
    return onlyWords ? words : std::vector<std::string>{};
}

TypeMask messageFieldTypes(const node::Card& card, std::string_view path)
{
    TypeMask all = 0;
    const auto add = [&](const describe::ShapePtr& shape) {
        all |= shape ? typesAt(shape, path) : TypeMask{0};
    };
    for (const auto& shape : {card.message, card.request, card.reply, card.write}) {
        add(shape);
    }
    add(describe::shapeOf<node::Redirect>());
    add(describe::shapeOf<node::Refusal>());
    add(describe::shapeOf<node::Text>());
    return all;
}

std::string alternativesText(const std::vector<std::string>& words, std::string_view found)
{
    constexpr std::size_t maximum = 8;
    auto nearest = words;
    if (nearest.size() > maximum) {
        std::stable_sort(nearest.begin(), nearest.end(),
                         [&](const std::string& a, const std::string& b) {
                             return distance(a, found) < distance(b, found);
                         });
        nearest.resize(maximum);
    }
    std::string text;
    for (std::size_t i = 0; i < nearest.size(); ++i) {
        const bool last = i + 1 == nearest.size();
        text += (i == 0 ? "" : last && words.size() <= maximum ? " or " : ", ") + nearest[i];
    }
    return words.size() > maximum ? text + ", …" : text;
}

std::vector<std::string> vocabulary(const QueryContext& context)
{
    std::vector<std::string> words{"and",  "or",   "not",  "preceded by", "is",    "count(", "any(",
                                   "all(", "max(", "min(", "sum(",        "size(", "now"};
    if (context.scope == Scope::Events || context.scope == Scope::Both) {
        for (const auto& attribute : theEventAttributes) {
            words.emplace_back(attribute.name);
        }
        words.emplace_back("msg");
        if (!context.card->pictures.algorithm.empty()) {
            words.emplace_back("applies");
            std::ranges::copy(attributeValues("applies", *context.card), std::back_inserter(words));
        }
        if (hasTopics(*context.card)) {
            words.emplace_back("topic");
        }
        for (auto& name : messageNames(*context.card)) {
            words.push_back(std::move(name));
        }
        addNames<trace::Kind>(words);
        forEachRecord(*context.card, [&](const std::string&, const describe::Shape& shape) {
            for (const auto& field : shape.fields) {
                words.push_back("msg." + field.name);
            }
        });
    }
    if (context.scope != Scope::Events) {
        for (const auto& attribute : theNodeAttributes) {
            words.emplace_back(attribute.name);
        }
        if (context.card->state) {
            for (const auto& field : context.card->state->fields) {
                words.push_back(field.name);
                for (const auto& enumerator : field.shape->enumerators) {
                    words.push_back(enumerator.name);
                }
            }
        }
    }
    std::sort(words.begin(), words.end());
    words.erase(std::unique(words.begin(), words.end()), words.end());
    return words;
}

} // namespace lightcone::analysis::query
