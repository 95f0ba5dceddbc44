#include "engine/protocols/saga/parameters.h"

#include "engine/protocols/saga/script.h"

#include <fmt/format.h>
#include <string_view>

namespace lightcone::protocols::saga {

std::string defaultScript(std::int64_t trips)
{
    return fmt::format(
               "service flights seats={0} service hotels rooms={0} service cards balance={1} ",
               trips, trips * 120)
        + "service mail sent=0 "
          "saga trip(price=120) "
          "step seat on flights: take seats 1 undo add seats 1 "
          "step room on hotels: take rooms 1 undo add rooms 1 "
          "step pay on cards: take balance price pivot "
          "step ticket on mail: add sent 1 retriable";
}

Result<void> validate(const Parameters& parameters)
{
    if (parameters.versionFile && (parameters.commutative || parameters.reread)) {
        return fail("versionFile: cannot be combined with commutative or reread, because a version "
                    "file already orders the updates");
    }
    const auto script = parseScript(parameters.script);
    return script ? Result<void>{} : script.error();
}

} // namespace lightcone::protocols::saga
