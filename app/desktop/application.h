#pragma once

#include <QApplication>

#include <memory>

namespace lightcone::desktop {

/// Creates the application. Exits with status 3 if `opensWindow` is true and there is no display.
std::unique_ptr<QApplication> makeApplication(int& argc, char** argv, bool opensWindow);

} // namespace lightcone::desktop
