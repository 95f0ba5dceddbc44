#include "engine/scenario/parser/new_run_form.h"

#include "engine/describe/text.h"
#include "engine/scenario/parser/new_run.h"
#include "engine/scenario/parser/plan.h"
#include "engine/trace/card_evaluator.h"

#include <boost/json.hpp>

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::scenario::parser {
namespace {

/// Reads a NewRunForm from JSON. Stores the first error, so that the reading functions need no
/// error checks. A JSON member that is missing or has the wrong type counts as empty.
class FormReader
{
public:
    explicit FormReader(const node::Card& card)
        : m_card(card)
    {
    }

    Result<NewRunForm> read(const boost::json::value& json)
    {
        NewRunForm form;
        for (const auto& field : listOf(json, "fields")) {
            form.fields.push_back(readField(field));
        }
        form.firstRequest =
            stringOf(json, "firstRequest")
                .value_or(m_card.requests.empty() ? "" : m_card.requests.front().sample);
        form.onlyUnderLoad = stringsOf(json, "onlyUnderLoad");
        form.forSingleMessages = valuesOf(json, "forSingleMessages");
        const auto startUp = parseDuration(stringOf(json, "startUp").value_or("0s"));
        if (m_error || !startUp) {
            return m_error ? *m_error : startUp.error();
        }
        form.startUp = *startUp;
        return form;
    }

private:
    static const boost::json::value* memberOf(const boost::json::value& json, std::string_view key)
    {
        return json.is_object() ? json.get_object().if_contains(key) : nullptr;
    }

    static std::string wordOf(const boost::json::value& value)
    {
        return value.is_string() ? std::string(value.get_string())
            : value.is_double()  ? fmt::to_string(value.get_double())
                                 : boost::json::serialize(value);
    }

    static std::optional<std::string> stringOf(const boost::json::value& json, std::string_view key)
    {
        const auto* member = memberOf(json, key);
        return member != nullptr && member->is_string() ? std::optional(wordOf(*member))
                                                        : std::nullopt;
    }

    static boost::json::array listOf(const boost::json::value& json, std::string_view key)
    {
        const auto* member = memberOf(json, key);
        return member != nullptr && member->is_array() ? member->get_array() : boost::json::array();
    }

    static std::vector<std::string> stringsOf(const boost::json::value& json, std::string_view key)
    {
        std::vector<std::string> texts;
        std::ranges::transform(listOf(json, key), std::back_inserter(texts), wordOf);
        if (const auto single = stringOf(json, key)) {
            texts.push_back(*single);
        }
        return texts;
    }

    std::string checkedParameter(std::string name)
    {
        const auto found = std::ranges::find(m_card.parameters, name, &node::ParameterCard::name);
        if (!m_error && (found == m_card.parameters.end() || name == "mistake")) {
            m_error = Error{"expected a parameter of the protocol, found '" + name + "'"};
        }
        return name;
    }

    NewRunForm::Values valuesOf(const boost::json::value& json, std::string_view key)
    {
        NewRunForm::Values values;
        if (const auto* member = memberOf(json, key); member != nullptr && member->is_object()) {
            for (const auto& each : member->get_object()) {
                values[checkedParameter(each.key())] = wordOf(each.value());
            }
        }
        return values;
    }

    NewRunForm::Field readField(const boost::json::value& json)
    {
        NewRunForm::Field field{checkedParameter(stringOf(json, "setting").value_or("")),
                                stringOf(json, "label").value_or("")};
        for (const auto& option : listOf(json, "options")) {
            field.options.push_back({stringOf(option, "label").value_or(""),
                                     valuesOf(option, "values"), valuesOf(option, "proposes"),
                                     stringOf(option, "firstRequest"),
                                     stringsOf(option, "afterFirstRequest")});
        }
        return field;
    }

    const node::Card& m_card;
    std::optional<Error> m_error;
};

/// Returns the defaults of all parameters that any option of the field sets.
NewRunForm::Values defaultsOfField(const NewRunForm::Field& field, const node::Card& card)
{
    NewRunForm::Values defaults;
    for (const auto& parameter : card.parameters) {
        if (std::ranges::any_of(field.options,
                                [&](auto& each) { return each.values.contains(parameter.name); })) {
            defaults[parameter.name] = describe::toText(parameter.byDefault);
        }
    }
    return defaults;
}

NewRunForm::Values withOverrides(NewRunForm::Values values, const NewRunForm::Values& overrides)
{
    for (auto& [name, value] : values) {
        const auto found = overrides.find(name);
        value = found != overrides.end() ? found->second : value;
    }
    return values;
}

} // namespace

Result<NewRunForm> readNewRunForm(std::string_view json, const node::Card& card)
{
    boost::system::error_code problem;
    const auto parsed = boost::json::parse(json, problem);
    return problem ? fail("expected JSON: " + problem.message()) : FormReader(card).read(parsed);
}

std::size_t initialOptionOf(const NewRunForm& form, const NewRunForm::Field& field,
                            const node::Card& card)
{
    const auto defaults = defaultsOfField(field, card);
    const auto found = std::ranges::find_if(field.options, [&](const auto& option) {
        return withOverrides(defaults, option.values)
            == withOverrides(defaults, form.forSingleMessages);
    });
    return found != field.options.end() ? static_cast<std::size_t>(found - field.options.begin())
                                        : 0;
}

std::string variantLabelOf(const NewRunForm& form, const trace::RunInfo& about)
{
    const auto field =
        std::ranges::find_if(form.fields, [](const auto& each) { return !each.options.empty(); });
    if (field == form.fields.end()) {
        return {};
    }
    const trace::CardEvaluator parameters(about, &about.parameters);
    const auto defaults = defaultsOfField(*field, about.card);
    const auto found = std::ranges::find_if(field->options, [&](const auto& option) {
        return std::ranges::all_of(withOverrides(defaults, option.values),
                                   [&](const auto& setting) {
                                       return parameters.textAt(setting.first) == setting.second;
                                   });
    });
    return found != field->options.end() ? found->label : std::string();
}

std::string singleMessageScenario(const NewRunForm& form, const node::Card& card,
                                  std::span<const std::size_t> chosen)
{
    NewRunForm::Values values;
    auto proposed = form.forSingleMessages;
    std::optional<std::string> request;
    std::string laterLines;
    for (const auto& field : form.fields) {
        if (field.options.empty() || chosen.empty()) {
            continue;
        }
        const auto& option = field.options.at(chosen.front());
        chosen = chosen.subspan(1);
        values.merge(withOverrides(defaultsOfField(field, card), option.values));
        proposed.insert(option.proposes.begin(), option.proposes.end());
        request = request ? request : option.firstRequest;
        for (const auto& line : option.afterFirstRequest) {
            laterLines += line + "\n";
        }
    }
    values.merge(proposed);
    auto text = "cluster " + card.id + " seed=1";
    for (const auto& [name, value] : values) {
        text += fmt::format(" {}={}", name, value);
    }
    const auto parsed = parseScenario(text);
    auto parameters =
        parsed ? newRunDefaultsFor(parsed->cluster).parameters : std::vector<Setting>();
    std::erase_if(parameters, [&](const Setting& setting) {
        return std::ranges::contains(form.onlyUnderLoad, setting.key);
    });
    text += fmt::format("{}{} clients={}\n", parameters.empty() ? "" : " ", toText(parameters),
                        clientsForSingleMessages);
    const auto first = request.value_or(form.firstRequest);
    return first.empty()
        ? text
        : fmt::format("{}at {} request {}\n{}", text, timeOfFirstRequest, first, laterLines);
}

} // namespace lightcone::scenario::parser
