// Runs the player of a page without a browser. The first line of the standard input is the page's
// opening, and each further line is an input. Prints the frames after each input, until the player
// has no work left.

#include "engine/web/play/player.h"

#include <iostream>
#include <string>

int main()
{
    std::string line;
    std::getline(std::cin, line);
    auto player = lightcone::web::Player::open(line);
    if (!player) {
        std::cerr << player.error().text() << '\n';
        return 1;
    }
    while (std::getline(std::cin, line)) {
        player->handleInput(line);
        std::cout << '[' << player->frame({});
        for (bool needsTime = true; needsTime;) {
            const auto frame = player->frame({});
            needsTime = frame.find(R"("needsTime":true)") != std::string::npos;
            std::cout << ',' << frame;
        }
        std::cout << "]\n";
    }
    return 0;
}
