#pragma once

#include <QApplication>

#include <memory>

namespace lightcone::desktop {

/// Ends the program with status 3 if it opens a window and there is no display.
std::unique_ptr<QApplication> makeApplication(int& argc, char** argv, bool opensWindow);

} // namespace lightcone::desktop
