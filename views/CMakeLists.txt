# The views: a folder a view, a target each. The theme is below all, the window above all.

# What several views use; the headers that hold all of Qt take three times as long.
set(LIGHTCONE_VIEWS_HEADERS
    <algorithm> <array> <chrono> <functional> <map> <memory> <optional> <span> <string>
    <string_view> <variant> <vector> <fmt/format.h> <boost/describe.hpp> <boost/mp11.hpp>
    <QAbstractTableModel> <QAction> <QApplication> <QComboBox> <QContextMenuEvent> <QDialog>
    <QDialogButtonBox> <QDir> <QFileDialog> <QFileInfo> <QFormLayout> <QHBoxLayout> <QHeaderView>
    <QImage> <QInputDialog> <QKeyEvent> <QLabel> <QLineEdit> <QLocale> <QMenu> <QMessageBox>
    <QPainter> <QPushButton> <QRegularExpression> <QScrollArea> <QStyle> <QTimer> <QToolButton>
    <QToolTip> <QTreeView> <QVBoxLayout> <QWidget>)
set(LIGHTCONE_VIEWS_HEADERS "${LIGHTCONE_VIEWS_HEADERS}" PARENT_SCOPE)
lightcone_add_pch(views HEADERS ${LIGHTCONE_VIEWS_HEADERS}
                  HOUSE engine/session/session.h views/run/run_view.h views/theme/theme.h
                  LIBRARIES lightcone_session Qt6::Widgets Qt6::Svg)

set(below lightcone_session Qt6::Widgets Qt6::Svg)
lightcone_room(NAME lightcone_views_theme FOLDER views/theme SIDE views LIBRARIES ${below})
# What several views share besides the cursor: the run that is being watched.
lightcone_room(NAME lightcone_views_run FOLDER views/run SIDE views
               LIBRARIES lightcone_views_theme)
set(all lightcone_views_run)
foreach(view topology timeline inspector events operations library connect export lesson start)
    lightcone_room(NAME lightcone_views_${view} FOLDER views/${view} SIDE views
                   LIBRARIES lightcone_views_run)
    list(APPEND all lightcone_views_${view})
endforeach()
lightcone_room(NAME lightcone_views_charts FOLDER views/charts SIDE views
               LIBRARIES lightcone_views_run Qt6::Charts)
lightcone_room(NAME lightcone_views_window FOLDER views/window SIDE views
               LIBRARIES ${all} lightcone_views_charts lightcone_find)
