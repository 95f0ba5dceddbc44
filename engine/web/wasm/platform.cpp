/// The functions that the WebAssembly engine exports to a page's script, and the replacements for
/// system functions that a browser lacks.
#include "engine/modules/modules.h"
#include "engine/session/native/memory_limit.h"
#include "engine/session/runner/recording.h"
#include "engine/trace/formats/lightcone_file.h"
#include "engine/trace/hash.h"
#include "engine/web/play/picture_text.h"
#include "engine/web/play/player.h"

#include <cerrno>
#include <cmath>
#include <cstdlib>
#include <emscripten/emscripten.h>
#include <fmt/format.h>
#include <malloc.h>

namespace {

using namespace lightcone;

constexpr std::uint64_t maxMemoryBytes = 1U << 30U; ///< must match CMakeLists.txt

std::string argument;
std::string result;
std::optional<web::Player> player;

/// Runs `work`, and returns its JSON result. An error or exception becomes {"failure": …}, after
/// which the page's script stops the engine.
template <class Work>
const char* guarded(Work work)
{
    const auto failure = [](std::string_view why) {
        return R"({"failure":)" + web::jsonText(why) + "}";
    };
    try {
        const Result<std::string> done = work();
        result = done ? *done : failure(done.error().text());
    } catch (const std::exception& error) {
        player.reset();
        result = failure(error.what());
    }
    return result.c_str();
}

Result<std::string> succeeded(std::string json)
{
    return {boost::system::in_place_value, std::move(json)};
}

} // namespace

// To pass a string, the script writes it to the buffer that reserveArgument() returns. The other
// functions return JSON.
extern "C" {

EMSCRIPTEN_KEEPALIVE char* reserveArgument(std::size_t size)
{
    argument.resize(size);
    return argument.data();
}

EMSCRIPTEN_KEEPALIVE const char* openPage()
{
    return guarded([]() -> Result<std::string> {
        auto opened = web::Player::open(argument);
        if (!opened) {
            return opened.error();
        }
        player = std::move(*opened);
        return succeeded("{}");
    });
}

EMSCRIPTEN_KEEPALIVE const char* takeInput()
{
    return guarded([] {
        player.value().handleInput(argument);
        return succeeded("{}");
    });
}

EMSCRIPTEN_KEEPALIVE const char* nextFrame(int microseconds)
{
    return guarded(
        [=] { return succeeded(player.value().frame(std::chrono::microseconds(microseconds))); });
}

/// Runs the scenario in `argument`, and returns the trace hash that `lightcone-cli run` prints.
EMSCRIPTEN_KEEPALIVE const char* hashOfTrace()
{
    return guarded([] {
        auto parsed = scenario::parser::parseScenario(argument);
        const auto plan = parsed ? preparePlan(std::move(*parsed)) : parsed.error();
        const auto run = plan ? session::recordScenario(*plan) : plan.error();
        return run ? succeeded(fmt::format(R"({{"hash":"{:016x}"}})", traceHash(*run->trace)))
                   : run.error();
    });
}
}

namespace lightcone {

std::vector<std::string> modules::unbuiltModules()
{
    return {};
}

Error modules::notBuiltError(std::string_view name)
{
    return fail("a web page cannot load the module " + std::string(name));
}

Result<void> trace::formats::saveLightcone(const std::string&, const Trace&, EventId,
                                           const SaveOptions&)
{
    return fail("a web page cannot write a trace file");
}

std::optional<std::uint64_t> session::memoryLeft(const std::filesystem::path&)
{
    return maxMemoryBytes - static_cast<std::size_t>(mallinfo().uordblks);
}

namespace scenario::parser {
extern constinit const std::span<const std::string_view> realSystems{};
}

namespace web {

/// Parses a double like std::from_chars(). strtod() also accepts whitespace, a plus sign and
/// hexadecimal numbers, so those are filtered out first.
std::from_chars_result readDouble(const char* first, const char* last, double& value)
{
    std::string text(first, last);
    text.resize(std::min(text.size(), text.find_first_of("xX \t\n\v\f\r")));
    char* end = text.data();
    errno = 0;
    const double read = text.starts_with('+') ? 0 : std::strtod(text.data(), &end);
    const auto* const rest = first + (end - text.data());
    if (rest == first) {
        return {first, std::errc::invalid_argument};
    }
    if (errno == ERANGE && (read == 0 || std::isinf(read))) {
        return {rest, std::errc::result_out_of_range};
    }
    value = read;
    return {rest, std::errc{}};
}

} // namespace web

} // namespace lightcone
