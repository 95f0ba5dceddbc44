#include "engine/real/systems/postgres/libpq.h"

#include "engine/describe/utf8.h"

#include <cstdlib>
#include <memory>
#include <utility>

namespace lightcone::real::systems::postgres {

namespace {

/// Calls `visit` for each option, and then frees the list.
template <class Visit>
void visitOptions(Libpq::Option* list, Visit visit)
{
    for (const auto* each = list; each != nullptr && each->keyword != nullptr; ++each) {
        visit(*each);
    }
    pq().freeOptions.call(list);
}

Keywords takeValues(Libpq::Option* list)
{
    Keywords words;
    visitOptions(list, [&](const Libpq::Option& option) {
        if (option.value != nullptr) {
            words[option.keyword] = option.value;
        }
    });
    return words;
}

/// Returns a session that has libpq's defaults applied but never connects. libpq applies defaults
/// only when it starts a session, and validates the values before it connects. So an invalid
/// target_session_attrs stops the session between these two steps.
std::unique_ptr<void, void (*)(void*)> undialledSession(Keywords words)
{
    words["target_session_attrs"] = "never dialled";
    return {startSession(words), pq().finish.call};
}

} // namespace

bool hasLibpq()
{
    return Libpq::handle() != nullptr;
}

const Libpq& pq()
{
    static const Libpq library;
    return library;
}

std::string firstLineOf(const char* text)
{
    constexpr std::size_t longest = 300;
    const std::string_view all = text != nullptr ? text : "";
    return describe::asUtf8(describe::utf8Prefix(all.substr(0, all.find('\n')), longest));
}

std::string valueOf(const Keywords& words, const std::string& keyword)
{
    const auto found = words.find(keyword);
    return found != words.end() ? found->second : std::string();
}

bool isSecret(const std::string& keyword)
{
    // SCRAM keys are credentials too, but libpq does not mark them as secret.
    bool is = keyword.starts_with("scram_");
    visitOptions(pq().parse.call("", nullptr), [&](const Libpq::Option& option) {
        is = is || (keyword == option.keyword && *option.display == '*');
    });
    return is;
}

std::optional<Keywords> parseKeywords(const std::string& text)
{
    const bool isWhole = !text.contains('\0');
    auto* list = isWhole ? pq().parse.call(text.c_str(), nullptr) : nullptr;
    return list != nullptr ? std::optional(takeValues(list)) : std::nullopt;
}

/// Returns libpq's built-in values for the keywords that the environment may override. Other
/// keywords are omitted, because a later libpq may reject an empty value for a new keyword.
Keywords builtInKeywords()
{
    // libpq lists no default for these keywords, and rejects empty values. "!none" is safe because
    // Lightcone's servers always require a login.
    const Keywords unlisted{{"require_auth", "!none"},
                            {"sslcertmode", "allow"},
                            {"min_protocol_version", "3.0"},
                            {"max_protocol_version", "3.0"}};
    const auto isSet = [](const char* variable) { return std::getenv(variable) != nullptr; };
    Keywords words;
    visitOptions(pq().parse.call("", nullptr), [&](const Libpq::Option& option) {
        const std::string keyword = option.keyword;
        // The service keywords are skipped, because they have no value that means "no service".
        if (option.variable != nullptr && !keyword.starts_with("service")
            && (isSet(option.variable) || isSet("PGSERVICE"))) {
            words[keyword] =
                option.builtIn != nullptr ? option.builtIn : valueOf(unlisted, keyword);
        }
    });
    return words;
}

Result<Keywords> withDefaults(const Keywords& given)
{
    const auto session = undialledSession(given);
    auto words = takeValues(pq().options.call(session.get()));
    // The keyword is missing only if libpq failed to read the service definition.
    if (words.erase("target_session_attrs") == 0) {
        return fail(firstLineOf(pq().errorMessage.call(session.get())));
    }
    // libpq uses the user's name as the default database, which is not wanted here. Host lists of
    // different lengths stop a session before that step, and so reveal whether a dbname was set.
    auto unequal = given;
    unequal["host"] = ",,";
    unequal["hostaddr"] = ",";
    if (!takeValues(pq().options.call(undialledSession(unequal).get())).contains("dbname")) {
        words.erase("dbname");
    }
    return words;
}

std::string defaultHost(Keywords words)
{
    words["host"] = words["hostaddr"] = "";
    return firstLineOf(pq().host.call(undialledSession(std::move(words)).get()));
}

/// Starts a session. The keywords are passed as one connection string, because libpq ignores empty
/// values when they are passed as arrays.
void* startSession(const Keywords& words)
{
    std::string text;
    for (const auto& [keyword, value] : words) {
        text += keyword + "='";
        for (const char c : value) {
            text.append(c == '\'' || c == '\\' ? 1 : 0, '\\').push_back(c);
        }
        text += "' ";
    }
    return pq().connect.call(text.c_str());
}

} // namespace lightcone::real::systems::postgres
