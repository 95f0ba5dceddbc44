#pragma once

#include "engine/core/error.h"
#include "engine/core/time.h"

#include <memory>
#include <string>
#include <string_view>

namespace lightcone::web {

/// All that a playable page does, without a browser. The page's script passes input on, and paints
/// the frames. README.md in this folder has both formats.
class Player
{
public:
    /// The opening is JSON, as the page carries it.
    static Result<Player> open(std::string_view opening);

    Player(Player&&) noexcept;
    Player& operator=(Player&&) noexcept;
    ~Player();

    /// Any text is safe. What cannot be done is said in the next frame.
    void handleInput(std::string_view input);

    /// Lets wall-clock time pass. Returns what has changed since the last frame, as JSON.
    std::string frame(Duration passed);

private:
    class Page;
    explicit Player(std::unique_ptr<Page>);

    std::unique_ptr<Page> m_page;
};

} // namespace lightcone::web
