#include "engine/core/check.h"
#include "engine/web/play/player.h"

#include <boost/json.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>

/// Any inputs of a playable page, with a form feed between two, give frames that are JSON.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    using namespace lightcone;
    auto player = web::Player::open(R"({"scenario": "# A\n# task: B\n#   goal: not n1.up\n)"
                                    R"(cluster raft nodes=3\nrun 10ms\nsay \"C\"\n"})")
                      .value();
    player.handleInput("size 400 400");
    std::string_view rest(reinterpret_cast<const char*>(data), std::min<std::size_t>(size, 4096));
    while (!rest.empty()) {
        const auto input = rest.substr(0, rest.find('\f'));
        rest.remove_prefix(std::min(input.size() + 1, rest.size()));
        player.handleInput(input);
        boost::system::error_code problem;
        boost::json::parse(player.frame(std::chrono::milliseconds(50)), problem);
        check(!problem, "a frame that is JSON");
    }
    return 0;
}
